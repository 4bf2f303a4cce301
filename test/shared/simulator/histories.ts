import * as fc from 'fast-check';

const MACHINES = ['a', 'b', 's'];
const ROLES = ['web', 'mail', 'manager'];

const SETUP = [
  'role web on=a,s,+b addresses=192.0.2.1 priority=1 fallback=automatic stable=2 preloaded',
  'role mail on=b,s addresses=192.0.2.2 priority=2 hold=2',
  'role manager on=a,b addresses=192.0.2.3 group=managers fallback=automatic stable=1',
];

/**
 * The commands that repair all faults and then check that every role is served. Without this check, an elector that
 * serves nothing would pass all safety checks.
 */
const RECOVERY = [
  'arbiter up',
  'enable',
  ...SETUP,
  ...ROLES.map((role) => `unlock ${role}`),
  ...MACHINES.flatMap((machine) => [`repair ${machine}`, `thaw ${machine}`]),
  'wait 15',
  ...MACHINES.map((machine) => `on ${machine}`),
  'finish-restarts',
  'wait 30',
  ...ROLES.map((role) => `expect ${role} somebody`),
];

const any = (...words: (string | number)[]): fc.Arbitrary<string> => fc.constantFrom(...words.map(String));
const line = (...parts: fc.Arbitrary<string>[]): fc.Arbitrary<string> =>
  fc.tuple(...parts).map((words) => words.join(' '));
const machine = any(...MACHINES);
const role = any(...ROLES);

const network = any('mute', 'deaf', 'mute deaf', 'out=0.7', 'out=4', 'back=0.3', 'back=1.5', 'back=2.7');
const commits = any('late=1', 'late=3.5', 'late=8', 'twice=0.5', 'twice=6', 'unanswered');
const services = any('unready', 'ill', 'unstartable', 'unstoppable', 'start=5', 'stop=5', 'check=2');
const knowledge = any('stale', 'stale', 'clock=86400', 'clock=-86400', 'clock=7');

const restartSeconds = any(0, 0.3, 2, 2, 20, 61.5, 70);
const notes = any('undeletable', 'undeletable', 'unwritable');

const happening = fc.oneof(
  { weight: 4, arbitrary: line(any('restart'), machine, restartSeconds) },
  { weight: 4, arbitrary: line(any('off', 'kill', 'stop', 'freeze', 'freeze', 'jam'), machine) },
  { weight: 6, arbitrary: line(any('set'), machine, fc.oneof(network, commits, services, knowledge, notes)) },
  { weight: 9, arbitrary: machine.map((name) => `repair ${name}\nthaw ${name}\non ${name}`) },
  { weight: 1, arbitrary: line(any('arbiter'), any('down', 'full', 'slow 1', 'slow 4')) },
  { weight: 3, arbitrary: any('arbiter up') },
  { weight: 3, arbitrary: line(any('revoke'), any('all', ...MACHINES)) },
  { weight: 2, arbitrary: line(any('handover'), role, machine) },
  { weight: 1, arbitrary: fc.oneof(line(any('lock'), role, machine, any(8)), any('disable 8')) },
  {
    weight: 2,
    arbitrary: any(3, 3, 5, 12).map((lease) => ROLES.map((name) => `role ${name} lease=${lease}`).join('\n')),
  },
  {
    weight: 2,
    arbitrary: any(
      'role web addresses=192.0.2.2\nrole mail addresses=192.0.2.1',
      'role web addresses=192.0.2.1,192.0.2.9\nrole mail addresses=192.0.2.2',
      'role web addresses=192.0.2.1\nrole mail addresses=192.0.2.2,192.0.2.9',
      'role web on=s,b',
      'remove mail',
      SETUP.join('\n'),
    ),
  },
);

/** Short waits let a fault occur between a request and its response. */
const wait = fc.oneof(fc.nat(10), fc.nat(500), fc.nat(6000), fc.nat(6000)).map((ms) => `wait ${ms / 1000}`);

/** Random commands for `simulate`. A history that breaks an invariant is shrunk, and can be saved as a scenario. */
export const histories: fc.Arbitrary<string[]> = fc
  .noBias(fc.array(fc.tuple(happening, wait), { maxLength: 150, size: 'max' }))
  .map((steps) => [...SETUP, ...steps.flat().flatMap((text) => text.split('\n')), ...RECOVERY]);

const OTHER_VOTERS = ['u', 'v', 'w'];
const upheaval = fc.oneof(
  { weight: 4, arbitrary: line(any('split'), any('a,s', 'a,b', 'b,s', 'a,b,s', 'a,b,s', 'a', 'a,s,u', 'u,v')) },
  { weight: 2, arbitrary: any('off u\noff v', 'off u\noff v\noff w') },
  { weight: 4, arbitrary: any('heal\non u\non v\non w\nwait 4') },
  { weight: 2, arbitrary: any('role web on=a,s', 'role web on=a,b', 'role web on=b', 'role mail on=a,s,b') },
  { weight: 2, arbitrary: machine.map((name) => `kill ${name}\non ${name}`) },
  { weight: 1, arbitrary: any('failsafe off\nwait 1\nfailsafe on') },
  { weight: 1, arbitrary: line(any('set'), machine, any('voteless')) },
  { weight: 8, arbitrary: happening },
);

/** Random commands for three or five voters that often lose their majority, or are cut off from the candidates. */
export const majorityHistories: fc.Arbitrary<string[]> = fc
  .noBias(
    fc.tuple(
      any('u,v,w', 'a,u,v', 'a,s,u,v,w', 'a,b,s,u,v'),
      fc.array(fc.tuple(upheaval, wait), { maxLength: 80, size: 'max' }),
    ),
  )
  .map(([voters, steps]) => [
    `voters ${voters}`,
    ...SETUP,
    'wait 3',
    ...steps.flat().flatMap((text) => text.split('\n')),
    'heal',
    ...OTHER_VOTERS.map((name) => `on ${name}`),
    ...RECOVERY,
  ]);

const partner = any('a', 's');
const misfortune = fc.oneof(
  line(any('off', 'kill', 'stop', 'freeze'), partner),
  line(any('restart'), partner, restartSeconds),
  line(any('set'), partner, fc.oneof(commits, notes, any('unfenceable', 'fence=18', 'unready', 'ill'))),
  line(any('handover'), any('web', 'mail'), partner),
  any('cable cut'),
  { weight: 3, arbitrary: any('cable whole\nrepair a\nthaw a\non a\nrepair s\nthaw s\non s\nwait 3') },
);

/**
 * The setups for two nodes. Histories with an admin's confirmation to vote alone have no database, because that
 * confirmation accepts the loss of data that only the other node had.
 */
const PAIRS = [
  { setUp: ['role manager on=a,s group=managers'], more: line(any('handover manager'), partner) },
  { setUp: [], more: any('off a\nconfirm s\nwait 5', 'off s\nconfirm a\nwait 5') },
];

/** Random commands for two nodes without a witness. */
export const pairHistories: fc.Arbitrary<string[]> = fc.noBias(
  fc.tuple(fc.constantFrom(...PAIRS), fc.subarray(['fence a', 'fence s'])).chain(([{ setUp, more }, fences]) => {
    const step = fc.tuple(
      fc.oneof({ weight: 6, arbitrary: misfortune }, more),
      fc.oneof(wait, wait, any('wait 12', 'wait 45')),
    );
    return fc
      .array(step, { maxLength: 40, size: 'max' })
      .map((steps) => [
        'voters a,s',
        ...fences,
        'role web on=a,s preloaded',
        'role mail on=s,a group=other',
        ...setUp,
        'wait 3',
        ...steps.flat().flatMap((text) => text.split('\n')),
        'cable whole',
        'repair a',
        'repair s',
        'thaw a',
        'thaw s',
        'wait 30',
        'on a',
        'on s',
        'wait 80',
        'expect web somebody',
        'expect mail somebody',
      ]);
  }),
);

const RECONNECTED = 'cable whole\nrouterless none\nrepair a\nthaw a\non a\nrepair s\nthaw s\non s';
const loss = line(any('off', 'cable cut\nrouterless'), any('a', 'a', 's'));
const tieFault = fc.oneof(
  { weight: 4, arbitrary: line(any('cable cut\nrouterless'), any('a', 'a', 's', 's', 'a,s')) },
  { weight: 3, arbitrary: line(any('off', 'off', 'kill', 'stop', 'freeze', 'thaw', 'on'), partner) },
  line(any('restart'), partner, restartSeconds),
  line(any('set'), partner, fc.oneof(commits, any('voteless', 'unfenceable'))),
  line(any('handover manager'), partner),
  any('tie-breaker none', 'disable 30', 'tie-breaker 192.0.2.253', 'routerless a,s'),
);
const tieWait = fc.oneof(wait, any('wait 14', 'wait 25', 'wait 39', 'wait 76'));
const tieFaults = (maxLength: number): fc.Arbitrary<string[][]> => fc.array(fc.tuple(tieFault, tieWait), { maxLength });
/** One node is lost for long enough that the other could take over, with more faults before and after that. */
const incident = fc.tuple(tieFaults(1), loss, tieWait, tieFaults(2), any('wait 85'));

/** Random commands for two nodes with a tie-breaker. While the cable is cut, at most one of them reaches the router. */
export const tieHistories: fc.Arbitrary<string[]> = fc
  .noBias(
    fc.tuple(fc.subarray(['fence a', 'fence s'], { maxLength: 1 }), fc.array(incident, { minLength: 1, maxLength: 3 })),
  )
  .map(([fences, incidents]) =>
    [
      'voters a,s',
      ...fences,
      'role web on=s,a preloaded',
      'role manager on=a,s group=managers',
      ...incidents.flatMap((steps) => ['tie-breaker 192.0.2.254', 'wait 20', ...steps.flat(2), RECONNECTED]),
      'wait 62',
      RECONNECTED,
      'wait 70',
      'expect web somebody',
      'expect manager somebody',
    ].flatMap((text) => text.split('\n')),
  );

/** The usual faults for a tied role. After the repairs and a move of its anchor, the two must be together. */
export const tiedRoleHistories: fc.Arbitrary<string[]> = histories.map((lines) => [
  ...SETUP,
  'role web with=manager',
  ...lines,
  'role manager fallback=manual',
  ...['b', 'a', 'b'].flatMap((name) => [`handover manager ${name}`, 'wait 10']),
  'expect web manager',
]);
