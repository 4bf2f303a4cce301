import { z } from 'zod';
import { durationText } from '#libs/domain';
import { line } from './values.js';

/** How far the standby of a database pair has come with the writes that it has received. */
export const observedStandby = z.object({
  version: line(100),
  receivedPosition: line(200),
  appliedPosition: line(200),
  pendingTransactions: z.int().min(0),
  /** For how long the oldest pending transaction has been on the standby. */
  lagSeconds: z.int().min(0),
  /** The database whose transaction holds up the others, if that is known. */
  busyWith: line(64).nullable(),
  /** Why the standby is stuck. Present if it has stopped, or has finished no pending transaction for a minute. */
  stall: line(200).optional(),
});
export type ObservedStandby = z.infer<typeof observedStandby>;

const BEHIND_SECONDS = 10;

export const isBehind = ({ lagSeconds }: ObservedStandby): boolean => lagSeconds >= BEHIND_SECONDS;

export function describeBacklog(standby: ObservedStandby, site: string | null = null): string {
  const { lagSeconds, pendingTransactions, busyWith, stall } = standby;
  const pending = pendingTransactions === 1 ? '1 transaction' : `${pendingTransactions} transactions`;
  const owner = site === null ? '' : ` of the site ${site}`;
  const cause = busyWith === null ? '' : ` The database ${busyWith}${owner} holds it up.`;
  const backlog = `It is ${durationText(lagSeconds * 1000)} behind, with ${pending} received but not yet applied.${cause}`;
  return stall === undefined ? backlog : `${backlog} ${stall}`;
}

/** Returns the release series, such as 10.11, from a text that contains a MariaDB version. */
const findMariadbSeries = (text: string): string | undefined => /(\d+\.\d+)\.\d+/.exec(text)?.[1];

/** MariaDB supports replication to the same series or a newer one. Returns the fault if the standby's is older. */
export function describeOlderStandby(standbyVersion: string, writerVersion: string): string | null {
  const [standby, writer] = [findMariadbSeries(standbyVersion), findMariadbSeries(writerVersion)];
  if (standby === undefined || writer === undefined) return null;
  if (standby.localeCompare(writer, 'en', { numeric: true }) >= 0) return null;
  return `The standby has MariaDB ${standby}, which is older than the writer's ${writer}. Upgrade the standby, and reboot it.`;
}
