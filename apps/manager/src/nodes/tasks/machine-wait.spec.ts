import { describe, expect, it } from 'vitest';
import type { Command } from '../../fleet/commands/command.js';
import type { CommandRepository } from '../../fleet/commands/command.repository.js';
import { MachineWait } from './machine-wait.js';
import type { TaskPace } from './task-pace.js';

type Answered = Pick<Command, 'machineName' | 'finishedAt'> & { outcome: Partial<Command['outcome']> };

const answered = (outcome: Answered['outcome']): Answered => ({
  machineName: 'node-1',
  finishedAt: new Date(),
  outcome,
});
const refusedForItsEpoch = answered({ outcome: 'refused', error: { code: 'stale-epoch', message: 'Epoch 1 is over' } });
const good = answered({ outcome: 'succeeded', error: null });

/** Creates a wait for an operation with these commands. The operation is checked once. */
function waitFor(...commands: readonly Answered[]): MachineWait {
  const repository: Partial<CommandRepository> = { ofOperation: () => Promise.resolve(commands as Command[]) };
  const pace: Partial<TaskPace> = { until: (_id, _limit, _every, probe) => probe() };
  return new MachineWait(...([{}, repository, {}, pace, {}] as unknown as ConstructorParameters<typeof MachineWait>));
}

describe(MachineWait.name, () => {
  it('keeps waiting after an answer that only made the manager resend the command', async () => {
    await expect(waitFor(refusedForItsEpoch, good).forAnswers('O')).resolves.toBeUndefined();
  });

  it('fails when a node did not carry out its command', async () => {
    const failed = answered({ outcome: 'failed', error: { code: 'apply-failed', message: 'no ip_vs' } });
    await expect(waitFor(refusedForItsEpoch, failed).forAnswers('O')).rejects.toMatchObject({
      code: 'command-failed',
      message: 'node-1: no ip_vs',
    });
  });
});
