import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';

const t = texts.voters;

/** Says how many voters are voting, and how many more may fail. */
export function describeMajority({
  voters,
  hasQuorum,
}: Pick<Schemas['RedundancyStatusView'], 'voters' | 'hasQuorum'>): string {
  const voting = voters.filter(({ reason }) => reason === null).length;
  const needed = Math.floor(voters.length / 2) + 1;
  const count = t.count(voting, voters.length);
  if (!hasQuorum) return `${count} ${t.noMajority(needed)}`;
  if (voting < needed) return `${count} ${t.alone}`;
  // Without a witness, the effect of a failure depends on the casting vote, which has its own explanation.
  if (voters.length < 3) return count;
  return `${count} ${voting > needed ? t.spare(needed, voting - needed) : t.noSpare}`;
}
