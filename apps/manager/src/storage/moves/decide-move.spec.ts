import { describe, expect, it } from 'vitest';
import type { ObservedCopy } from '#libs/contracts';
import { type Behind, decideMove, type MoveObservation } from './decide-move.js';
import { assertFewEnough, decideTogether } from './together.js';
import type { MovePhase, SiteMove } from '../model/site-move.js';

const move: SiteMove = {
  id: 'M',
  operationId: 'O',
  siteId: 'S',
  name: 'shop',
  uid: 30_001,
  fromStore: 'A',
  toStore: 'B',
  copierId: null,
  together: true,
  keptDays: 7,
  maxPauseSeconds: 30,
  phase: 'copying',
  attempt: 0,
  awaited: {},
  phaseSeconds: 20,
  pausedMs: null,
};
const copy: ObservedCopy = {
  id: 'M',
  state: 'near',
  detail: 'Near.',
  lastRound: 0,
  percent: 100,
  copiedBytes: 1,
  roundMs: 10,
  since: '2026-12-21T10:00:00.000Z',
};
const calm: MoveObservation = { gone: null, successor: null, copy, copySeconds: 10, obstacle: null, behind: [] };
const node = (rest: Partial<Behind> = {}): Behind => ({ name: 'node-2', isSilent: false, isStoreNode: false, ...rest });

type Row = readonly [string, MovePhase, Partial<SiteMove>, Partial<MoveObservation>, object];
const late = { attempt: 1, pausedMs: 31_000 };

describe(decideMove.name, () => {
  it.each<Row>([
    ['begins', 'waiting', {}, { copy: null }, { kind: 'go', to: 'copying' }],
    ['waits for the first copy', 'copying', {}, { copy: { ...copy, state: 'comparing' } }, { kind: 'wait' }],
    [
      'lets a node copy where nobody keeps both stores',
      'copying',
      {},
      { successor: 'N' },
      { kind: 'appoint', copierId: 'N' },
    ],
    ['pauses what is nearly the same', 'copying', {}, {}, { kind: 'go', to: 'pausing' }],
    ['pauses nothing while a node is away', 'copying', {}, { obstacle: 'node-2 is silent.' }, { kind: 'wait' }],
    ['gives up when it stays away', 'copying', {}, { obstacle: 'x', copySeconds: 301 }, { kind: 'fail', message: 'x' }],
    ['rests between two pauses', 'copying', { attempt: 1, phaseSeconds: 5 }, {}, { kind: 'wait' }],
    ['gives up for a full store', 'copying', {}, { copy: { ...copy, state: 'failed' } }, { kind: 'fail' }],
    ['bears a store that hangs for a while', 'copying', {}, { copy: { ...copy, state: 'waiting' } }, { kind: 'wait' }],
    [
      'gives up for one that hangs on',
      'copying',
      {},
      { copy: { ...copy, state: 'waiting' }, copySeconds: 301 },
      { kind: 'fail' },
    ],
    ['copies the rest when all are quiet', 'pausing', late, {}, { kind: 'go', to: 'finishing' }],
    ['waits for who is not', 'pausing', { pausedMs: 900 }, { behind: [node()] }, { kind: 'wait' }],
    ['lets the site go on when that takes too long', 'pausing', late, { behind: [node()] }, { kind: 'retreat' }],
    ['does not pause for ever', 'pausing', { ...late, attempt: 3 }, { behind: [node()] }, { kind: 'fail' }],
    [
      'takes no earlier last round for this one',
      'finishing',
      { attempt: 2 },
      { copy: { ...copy, lastRound: 1 } },
      { kind: 'wait' },
    ],
    [
      'switches when both are the same',
      'finishing',
      { attempt: 2 },
      { copy: { ...copy, lastRound: 2 } },
      { kind: 'go', to: 'switching' },
    ],
    ['writes nothing before all have switched', 'switching', { pausedMs: 900 }, { behind: [node()] }, { kind: 'wait' }],
    [
      'leaves a silent node behind',
      'switching',
      late,
      { behind: [node({ isSilent: true })] },
      { kind: 'go', to: 'resuming' },
    ],
    [
      'but never one that keeps a store',
      'switching',
      late,
      { behind: [node({ isSilent: true, isStoreNode: true })] },
      { kind: 'retreat' },
    ],
    ['ends', 'resuming', {}, { gone: 'It was deleted.' }, { kind: 'go', to: 'moved' }],
    ['has nothing to do for a site that was deleted', 'pausing', late, { gone: 'It was deleted.' }, { kind: 'fail' }],
  ])('%s', (_, phase, part, sight, decision) => {
    expect(decideMove({ ...move, ...part, phase }, { ...calm, ...sight })).toMatchObject(decision);
  });
});

describe(decideTogether.name, () => {
  const far = { copy: { ...copy, state: 'copying' } } as const;
  const done = { copy: { ...copy, lastRound: 1 } };

  it.each<[string, Partial<SiteMove>, Partial<MoveObservation>[], string[]]>([
    ['pauses none before all are near', {}, [{}, far], ['wait', 'wait']],
    ['pauses all then', {}, [{}, {}], ['go', 'go']],
    ['bears an obstacle while one is far', {}, [{ obstacle: 'x', copySeconds: 900 }, far], ['wait', 'wait']],
    ['switches none before all are the same', { phase: 'finishing', attempt: 1 }, [done, {}], ['wait', 'wait']],
    ['lets all go on when one is late', { phase: 'finishing', ...late }, [done, {}], ['retreat', 'retreat']],
    ['lets all stay when one fails', {}, [{}, { copy: { ...copy, state: 'failed' } }], ['fail', 'fail']],
    ['does without one that was deleted', {}, [{}, { gone: 'It was deleted.' }], ['wait', 'fail']],
  ])('%s', (_, part, sights, kinds) => {
    const group = sights.map((sight) => ({ move: { ...move, ...part }, sight: { ...calm, ...sight } }));
    expect(decideTogether(group).map(({ decision }) => decision.kind)).toEqual(kinds);
  });

  it('is never asked for more copies than fit in a document', () => {
    expect(() => assertFewEnough([move], 63, true)).not.toThrow();
    expect(() => assertFewEnough([move], 300, false)).not.toThrow();
    expect(() => assertFewEnough([move], 64, true)).toThrow('65 sites would be copied');
  });
});
