import { appendFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { CommandOutcome } from '#libs/contracts';
import { StateDirectory } from '../shared/state-directory.js';
import { CommandJournal } from './command-journal.js';

const at = new Date('2026-11-21T10:00:00.000Z');
const outcomeOf = (commandId: string, result: unknown = null): CommandOutcome => ({
  commandId,
  outcome: 'succeeded',
  repeated: false,
  error: null,
  result,
  startedAt: at.toISOString(),
  finishedAt: at.toISOString(),
});

describe(CommandJournal.name, () => {
  let path: string;
  let journal: CommandJournal;
  const reload = async (): Promise<void> => {
    await journal.close();
    journal = new CommandJournal(new StateDirectory(path));
    await journal.load();
  };

  const tell = async (...ids: string[]): Promise<void> => {
    for (const outcome of journal.undelivered())
      if (ids.includes(outcome.commandId)) await journal.markDelivered(outcome);
  };

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-journal-'));
    journal = new CommandJournal(new StateDirectory(path));
    await journal.load();
  });
  afterEach(async () => {
    await journal.close();
    await rm(path, { recursive: true });
  });

  it('sends a result with password hashes, but never writes it to the disk', async () => {
    const outcome = outcomeOf(ulid(), { passwordHash: 'a secret' });
    await journal.start(outcome.commandId, 'cpanel.examine', at);
    await journal.finish(outcome);
    expect(journal.undelivered()).toEqual([outcome]);
    expect(await readFile(join(path, 'commands.jsonl'), 'utf8')).not.toContain('a secret');
    await reload();
    expect(journal.hasOutcome(outcome.commandId), 'the command must run again').toBe(false);
  });

  it('remembers across a restart which commands were started, finished and reported', async () => {
    const [begun, ended, told] = [ulid(), ulid(), ulid()];
    for (const id of [begun, ended, told]) await journal.start(id, 'service.control', at);
    await journal.finish(outcomeOf(ended));
    await journal.finish(outcomeOf(told));
    await tell(told);
    await reload();
    expect(journal.unfinished().map((entry) => entry.commandId)).toEqual([begun]);
    expect(journal.undelivered().map((outcome) => outcome.commandId)).toEqual([ended]);
    expect(journal.hasOutcome(told)).toBe(true);
  });

  it('skips a truncated last line and appends after it', async () => {
    const [first, second] = [ulid(), ulid()];
    await journal.finish(outcomeOf(first));
    await appendFile(join(path, 'commands.jsonl'), '{"finished":{"commandId":"01J');
    await reload();
    await journal.finish(outcomeOf(second));
    await reload();
    expect(journal.undelivered().map((outcome) => outcome.commandId)).toEqual([first, second]);
  });

  it('resends an outcome when the command is repeated', async () => {
    const id = ulid();
    await journal.finish(outcomeOf(id));
    await tell(id);
    journal.askForRedelivery(id);
    expect(journal.undelivered()).toEqual([{ ...outcomeOf(id), repeated: true }]);
    await tell(id);
    expect(journal.undelivered()).toEqual([]);
  });

  it('resends an outcome if the command was repeated while the outcome was being sent', async () => {
    const id = ulid();
    await journal.finish(outcomeOf(id));
    const telling = tell(id);
    journal.askForRedelivery(id);
    await telling;
    expect(journal.undelivered()).toEqual([{ ...outcomeOf(id), repeated: true }]);
  });

  it('keeps every unsent outcome in full, and only the status of old outcomes', async () => {
    const ids = Array.from({ length: 60 }, () => ulid());
    for (const id of ids) await journal.finish(outcomeOf(id, 'large'));
    await tell(...ids.slice(1));
    await reload();
    const [waiting] = journal.undelivered();
    expect(waiting).toEqual(outcomeOf(ids[0]!, 'large'));
    const lines = (await readFile(join(path, 'commands.jsonl'), 'utf8')).split('\n');
    expect(lines.filter((line) => line.includes('"large"'))).toHaveLength(51);
    expect(ids.every((id) => journal.hasOutcome(id))).toBe(true);
  });
});
