import { describe, expect, it } from 'vitest';
import type { MachineRole } from '#libs/domain';
import { isDoneWithout, type SentDocument } from './silent-machines.js';

const sentTo = (machineId: string, role: MachineRole, isAnswered: boolean): SentDocument => ({
  machineId,
  machineName: machineId,
  roles: [role],
  operationId: 'o',
  step: machineId,
  isAnswered,
});
const director = sentTo('director', 'director', true);
const deaf = sentTo('director-2', 'director', false);
const node = sentTo('node', 'app-server', true);
const away = sentTo('node-2', 'app-server', false);

describe(isDoneWithout.name, () => {
  it.each<[string, SentDocument[], SentDocument[], boolean]>([
    ['all but a silent node have answered', [director, node, away], [away], true],
    [
      'one that is not silent has yet to answer',
      [director, away, sentTo('node-3', 'app-server', false)],
      [away],
      false,
    ],
    ['the only director is silent: visitors see nothing of it', [deaf, node], [deaf], false],
    ['one director of two is silent', [director, deaf, node], [deaf], true],
    ['nobody has answered', [away], [away], false],
    ['nobody has answered, and the only node has worked before', [{ ...away, isUpdate: true }], [away], true],
    ['no director is concerned', [node, away], [away], true],
  ])('%s', (_name, sent, silent, isDone) => {
    expect(isDoneWithout(sent, silent)).toBe(isDone);
  });
});
