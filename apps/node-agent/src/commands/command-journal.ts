import { open, type FileHandle } from 'node:fs/promises';
import { z } from 'zod';
import {
  commandOutcome,
  COMMAND_TYPES,
  hasSecretResult,
  id,
  type CommandOutcome,
  type CommandType,
} from '#libs/contracts';
import { Mutex } from '../shared/mutex.js';
import type { StateDirectory } from '../shared/state-directory.js';

const FILE = 'commands.jsonl';
/**
 * How many commands are remembered. That is enough for hours of commands, whereas the manager repeats a command within
 * seconds.
 */
const KEPT_COMMANDS = 5000;
/** How many delivered commands also keep their result. Older ones keep only the outcome. */
const KEPT_RESULTS = 50;

const journalLine = z.union([
  z.strictObject({ started: id, type: z.enum(COMMAND_TYPES), at: z.string() }),
  z.strictObject({ finished: commandOutcome }),
  z.strictObject({ delivered: id }),
]);
type JournalLine = z.infer<typeof journalLine>;

export interface JournalEntry {
  readonly commandId: string;
  readonly type: CommandType | null;
  readonly startedAt: string;
  outcome: CommandOutcome | null;
  /** The outcome was written to the report stream. */
  isDelivered: boolean;
}

/**
 * Journal of executed commands by ID. An entry is on disk before the command takes effect, and before its outcome is
 * sent.
 */
export class CommandJournal {
  private readonly entries = new Map<string, JournalEntry>();
  private file: FileHandle | null = null;
  private lines = 0;
  private readonly mutex = new Mutex();

  constructor(private readonly directory: StateDirectory) {}

  /** Reads the journal; a torn last line (a crash in the middle of a write) is left out. */
  async load(): Promise<void> {
    const text = (await this.directory.read(FILE)) ?? '';
    for (const line of text.split('\n')) {
      const parsed = parseLine(line);
      if (parsed !== null) this.remember(parsed);
    }
    await this.compact();
  }

  hasOutcome(commandId: string): boolean {
    return (this.entries.get(commandId)?.outcome ?? null) !== null;
  }

  /** Commands that were started before the last crash and have no outcome. */
  unfinished(): JournalEntry[] {
    return [...this.entries.values()].filter((entry) => entry.outcome === null);
  }

  /** Whether a command of this type has succeeded. */
  hasSucceeded(type: CommandType): boolean {
    return [...this.entries.values()].some((entry) => entry.type === type && entry.outcome?.outcome === 'succeeded');
  }

  /** Outcomes that have not been written to the report stream yet, oldest first. */
  undelivered(): CommandOutcome[] {
    return [...this.entries.values()].flatMap((entry) =>
      entry.outcome !== null && !entry.isDelivered ? [entry.outcome] : [],
    );
  }

  async start(commandId: string, type: CommandType, at: Date): Promise<void> {
    await this.append({ started: commandId, type, at: at.toISOString() });
  }

  /** A secret result stays in memory. If the agent restarts before it was sent, the command simply runs again. */
  async finish(outcome: CommandOutcome): Promise<void> {
    if (hasSecretResult(this.entries.get(outcome.commandId)?.type ?? null)) this.remember({ finished: outcome });
    else await this.append({ finished: outcome });
  }

  /** Marks an outcome that `undelivered()` returned as sent, unless `askForRedelivery` has queued it again since then. */
  async markDelivered(outcome: CommandOutcome): Promise<void> {
    const { commandId } = outcome;
    const isAskedAgain = (): boolean => this.entries.get(commandId)?.outcome !== outcome;
    if (isAskedAgain()) return;
    await this.append({ delivered: commandId });
    const entry = this.entries.get(commandId);
    if (entry !== undefined && isAskedAgain()) entry.isDelivered = false;
  }

  /** Queues the outcome to be sent again, because the first copy may have been lost when Redis was emptied. */
  askForRedelivery(commandId: string): void {
    const entry = this.entries.get(commandId);
    if (entry === undefined || entry.outcome === null) return;
    entry.outcome = { ...entry.outcome, repeated: true };
    entry.isDelivered = false;
  }

  async forgetAll(): Promise<void> {
    this.entries.clear();
    await this.compact();
  }

  close(): Promise<void> {
    return this.mutex.run(async () => {
      await this.file?.close();
      this.file = null;
    });
  }

  private append(line: JournalLine): Promise<void> {
    return this.mutex.run(async () => {
      if (this.lines > 4 * KEPT_COMMANDS) await this.rewrite();
      if (this.file === null) throw new Error('The journal is closed');
      try {
        await this.file.appendFile(`${JSON.stringify(line)}\n`);
        await this.file.datasync();
      } catch (error) {
        this.lines = Number.POSITIVE_INFINITY; // the file may end in a partial line, so force a rewrite
        throw error;
      }
      this.lines++;
      this.remember(line);
    });
  }

  private async compact(): Promise<void> {
    await this.mutex.run(() => this.rewrite());
  }

  private async rewrite(): Promise<void> {
    await this.file?.close();
    this.file = null;
    this.prune();
    const lines = [...this.entries.values()].flatMap(linesOf);
    await this.directory.write(FILE, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    this.lines = lines.length;
    this.file = await open(this.directory.pathOf(FILE), 'a', 0o600);
  }

  private prune(): void {
    const delivered = [...this.entries.values()].filter((entry) => entry.isDelivered);
    for (const entry of delivered.slice(0, -KEPT_COMMANDS)) this.entries.delete(entry.commandId);
    for (const entry of delivered.slice(0, -KEPT_RESULTS)) {
      if (entry.outcome !== null) entry.outcome = { ...entry.outcome, result: null };
    }
  }

  private remember(line: JournalLine): void {
    if ('started' in line) {
      this.entries.set(line.started, {
        commandId: line.started,
        type: line.type,
        startedAt: line.at,
        outcome: null,
        isDelivered: false,
      });
    } else if ('finished' in line) {
      const { commandId, startedAt } = line.finished;
      const entry = this.entries.get(commandId) ?? { commandId, type: null, startedAt };
      this.entries.set(commandId, { ...entry, outcome: line.finished, isDelivered: false });
    } else {
      const entry = this.entries.get(line.delivered);
      if (entry !== undefined) entry.isDelivered = true;
    }
  }
}

function parseLine(text: string): JournalLine | null {
  if (text === '') return null;
  try {
    return journalLine.parse(JSON.parse(text));
  } catch {
    return null;
  }
}

function linesOf(entry: JournalEntry): JournalLine[] {
  return [
    ...(entry.type === null ? [] : [{ started: entry.commandId, type: entry.type, at: entry.startedAt }]),
    ...(entry.outcome === null || hasSecretResult(entry.type) ? [] : [{ finished: entry.outcome }]),
    ...(entry.isDelivered ? [{ delivered: entry.commandId }] : []),
  ];
}
