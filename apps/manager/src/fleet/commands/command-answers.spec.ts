import { describe, expect, it } from 'vitest';
import type { CommandOutcome } from '#libs/contracts';
import { CommandAnswers } from './command-answers.js';
import type { Command, CommandState } from './command.js';
import type { CommandRepository } from './command.repository.js';

const outcomeOf = (commandId: string, part: Partial<CommandOutcome> = {}): CommandOutcome => ({
  commandId,
  outcome: 'succeeded',
  repeated: false,
  error: null,
  result: null,
  startedAt: '2026-11-21T10:00:00.000Z',
  finishedAt: '2026-11-21T10:00:01.000Z',
  ...part,
});

/** Two documents for one node, each from its own operation. The second document has replaced the first. */
class Record {
  readonly commands = new Map(['first', 'second'].map((id) => [id, this.command(id)]));
  readonly succeeded: string[] = [];
  /** Whether a node still has to answer before the next round of commands can start. */
  isAwaited = false;
  readonly answers: CommandAnswers;

  constructor() {
    const { commands } = this;
    const repository: Partial<CommandRepository> = {
      lock: (_tx, id) => Promise.resolve(commands.get(id) ?? null),
      finish: (_tx, id, state, outcome) => {
        this.change(id, { state, outcome, finishedAt: new Date() });
        return Promise.resolve();
      },
      ofOperation: (_tx, operationId) =>
        Promise.resolve([...commands.values()].filter((command) => command.operationId === operationId)),
      hasOpen: (_tx, operationId) =>
        Promise.resolve([...commands.values()].some((one) => one.operationId === operationId && !one.finishedAt)),
      lockFollowers: () => Promise.resolve([]),
      isDriven: () => Promise.resolve(false),
      isAwaited: () => Promise.resolve(this.isAwaited),
    };
    const superseded = {
      waitingFor: (_tx: unknown, id: string) =>
        Promise.resolve(
          [...commands.values()]
            .filter((command) => command.supersededBy === id && command.finishedAt === null)
            .map((command) => command.id),
        ),
    };
    const nothing = (): Promise<void> => Promise.resolve();
    const operations = {
      completeRoutine: nothing,
      failStep: nothing,
      log: nothing,
      fail: nothing,
      succeed: (id: string) => Promise.resolve(this.succeeded.push(id)),
    };
    this.answers = new CommandAnswers(
      ...([repository, superseded, {}, operations] as unknown as ConstructorParameters<typeof CommandAnswers>),
    );
    this.change('first', { state: 'superseded', supersededBy: 'second' });
  }

  accept(outcome: CommandOutcome): Promise<boolean> {
    return this.answers.accept({} as never, 'machine', outcome);
  }

  private command(id: string): Command {
    const state: CommandState = 'sent';
    return {
      id,
      machineId: 'machine',
      machineName: 'node-1',
      type: 'machine-state.apply',
      payload: {},
      operationId: `operation of ${id}`,
      step: 'apply',
      state,
      stateRevision: 1,
      supersededBy: null,
      isQueued: false,
      attempts: 1,
      nextAttemptAt: new Date(),
      outcome: null,
      createdAt: new Date(),
      sentAt: new Date(),
      finishedAt: null,
    };
  }

  change(id: string, part: Partial<Command>): void {
    const known = this.commands.get(id);
    if (known !== undefined) this.commands.set(id, { ...known, ...part });
  }
}

describe(CommandAnswers.name, () => {
  it('ends an older document’s operation with the newer one, even after a stale-epoch refusal', async () => {
    const record = new Record();
    const error = { code: 'stale-epoch', message: 'Epoch 1 is over' };
    expect(await record.accept(outcomeOf('first', { outcome: 'refused', error }))).toBe(true);
    expect(record.succeeded).toEqual([]);
    await record.accept(outcomeOf('second'));
    expect(record.succeeded).toEqual(['operation of second', 'operation of first']);
  });

  it.each([
    ['machine-state.apply', 1],
    ['backup.restore', 0],
    ['backup.create', 0],
    ['backup.run', 0],
    ['backup.verify', 0],
  ] as const)('counts the cancelled %s of a removed node as %i successes', async (type, successes) => {
    const record = new Record();
    record.change('second', { type, state: 'cancelled', finishedAt: new Date() });
    await record.answers.endOperation({} as never, 'operation of second');
    expect(record.succeeded).toHaveLength(successes);
  });

  it('does not count the restore of a silent node as a success', async () => {
    const record = new Record();
    record.change('second', { type: 'backup.restore' });
    await record.answers.endEarly({} as never, 'operation of second', 'node-1 is silent.');
    expect(record.succeeded).toEqual([]);
  });

  it('does not end an operation that has another round of commands to send', async () => {
    const record = new Record();
    record.isAwaited = true;
    await record.accept(outcomeOf('second'));
    expect(record.succeeded).toEqual([]);
  });
});
