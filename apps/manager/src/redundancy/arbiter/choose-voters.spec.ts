import { describe, expect, it } from 'vitest';
import { chooseVoters } from './choose-voters.js';

/** A name that starts with `w` is a witness, and one with `c` is a candidate. `+` marks a voter, and `-` a silent node. */
function choice(present: string, members: string): string {
  const eligible = members.split(' ').map((roleReport) => ({
    machineId: roleReport.slice(0, 2),
    isWitness: roleReport.startsWith('w'),
    isCandidate: roleReport.startsWith('c'),
    isHeard: !roleReport.endsWith('-'),
    isVoting: roleReport.endsWith('+'),
  }));
  return chooseVoters(present.split(' '), eligible)
    .map(({ machineId }) => machineId)
    .join(' ');
}

describe(chooseVoters.name, () => {
  it.each([
    ['takes witnesses, then candidates', '', 'n1 c1 c2 c3 w1', 'w1 c1 c2'],
    ['takes any member rather than a silent one', '', 'c1 c2 w1- n1', 'c1 c2 n1'],
    ['keeps a silent voter', 'c1 c2 n1', 'c1+ c2+ n1- c3', 'c1 c2 n1'],
    ['fills the seat of one that was removed', 'c1 c2 w1', 'c1+ c2+ n1', 'c1 c2 n1'],
    ['goes on with two when nobody is left', 'c1 c2 w1', 'c1+ c2+', 'c1 c2'],
    ['seats one new witness at a time', 'c1 c2 n1', 'c1+ c2+ n1+ w1 w2', 'w1 c1 c2'],
    ['lets the second wait until the first votes', 'c1 c2 w1', 'c1+ c2+ n1 w1 w2', 'w1 c1 c2'],
    ['gives a witness the seat of a lost voter', 'c1 c2 n1', 'c1- c2+ n1+ w1', 'w1 c2 n1'],
    ['exchanges nobody without a majority', 'c1 c2 n1', 'c1- c2- n1 w1', 'c1 c2 n1'],
    ['exchanges no witness for another', 'w1 w2 w3', 'w4 w1+ w2+ w3+', 'w1 w2 w3'],
    ['adds a fourth voter in a large cluster', 'c1 c2 c3', 'c1+ c2+ c3+ c4 c5', 'c1 c2 c3 c4'],
    ['adds the fifth only when the fourth votes', 'c1 c2 c3 c4', 'c1+ c2+ c3+ c4 c5', 'c1 c2 c3 c4'],
    ['stops at five', 'c1 c2 c3 c4 c5', 'c1+ c2+ c3+ c4+ c5+ c6', 'c1 c2 c3 c4 c5'],
    ['keeps two silent voters of five', 'c1 c2 c3 c4 c5', 'c1+ c2+ c3+ c4- c5-', 'c1 c2 c3 c4 c5'],
    ['does not grow for nodes without a writer role', 'c1 c2 w1', 'c1+ c2+ w1+ n1 n2', 'w1 c1 c2'],
    ['does not grow beyond three named witnesses', 'w1 w2 w3', 'w1+ w2+ w3+ c1 c2', 'w1 w2 w3'],
    ['returns to three, without the silent voter', 'c1 c2 c3 c4 c5', 'c1- c2+ c3+ c4+', 'c2 c3 c4'],
  ])('%s', (_what, present, members, expected) => {
    expect(choice(present, members)).toBe(expected);
  });
});
