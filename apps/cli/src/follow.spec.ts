import { describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { followOperation } from './follow.js';

type Operation = Schemas['OperationView'];

function operation(state: Operation['state'], change: Partial<Operation> = {}): Operation {
  return {
    id: 'O1',
    revision: 1,
    kind: 'node.add',
    title: 'Add the node n',
    percent: 0,
    subject: null,
    finishedAt: null,
    createdAt: '',
    updatedAt: '',
    result: null,
    error: null,
    warning: null,
    steps: [],
    log: [],
    actor: { userId: 'U', userName: 'admin', tokenId: null, tokenName: null },
    state,
    ...change,
  };
}
const step = (
  state: Operation['steps'][number]['state'],
  detail: string | null = null,
): Operation['steps'][number] => ({
  name: 'test',
  title: 'Test the node',
  state,
  detail,
  startedAt: null,
  finishedAt: null,
});

function play(states: readonly (Operation | Error)[], seconds = 60): { notes: string[]; ended: Promise<Operation> } {
  const notes: string[] = [];
  const rest = states.slice(1);
  const first = states[0] as Operation;
  const ended = followOperation(first, seconds, {
    operation: () => {
      const next = rest.shift() ?? states.at(-1) ?? first;
      return next instanceof Error ? Promise.reject(next) : Promise.resolve(next);
    },
    sleep: () => Promise.resolve(),
    note: (text) => notes.push(text),
  });
  return { notes, ended };
}

describe(followOperation.name, () => {
  it('prints each step once, as it begins and ends', async () => {
    const log = [{ at: '', line: '14 connections left' }];
    const { notes, ended } = play([
      operation('running'),
      operation('running', { steps: [step('running')] }),
      operation('running', { steps: [step('running')], log }),
      operation('succeeded', { steps: [step('succeeded', '14 checks\npassed')], log }),
    ]);
    expect((await ended).state).toBe('succeeded');
    expect(notes).toEqual(['▸ Test the node', '  14 connections left', '✓ Test the node: 14 checks\\u000apassed']);
  });

  it('fails with the reason and the hint of the operation', async () => {
    const error = { code: 'node-unreachable', message: 'It does not answer.', hint: 'Open port 7480.' };
    const { ended } = play([operation('running'), operation('failed', { error })]);
    await expect(ended).rejects.toMatchObject({
      message: 'Add the node n: It does not answer.',
      hint: 'Open port 7480.',
      exitCode: 6,
    });
  });

  it('keeps waiting while the manager fails over', async () => {
    const away = new DomainError('unavailable', 'The manager cannot be reached.');
    const { notes, ended } = play([operation('running'), away, away, operation('succeeded')]);
    expect((await ended).state).toBe('succeeded');
    expect(notes).toEqual(['… The manager does not answer. Waiting until a manager is back.']);
    await expect(play([operation('running'), away], 1).ended).rejects.toMatchObject({ exitCode: 8 });
  });

  it('stops waiting when the request is refused', async () => {
    const refusal = new DomainError('not-found', 'There is no such operation.');
    await expect(play([operation('running'), refusal]).ended).rejects.toBe(refusal);
  });

  it('times out with a hint on how to keep following', async () => {
    const { ended } = play([operation('running')], 1);
    await expect(ended).rejects.toMatchObject({
      message: 'Add the node n is still running after 1 s.',
      hint: 'directorate operations follow O1',
      exitCode: 8,
    });
  });
});
