import { ALMOST_FULL_SHARE } from '#libs/contracts';
import type { ServerCondition } from '../../fleet/node-reports/combine-conditions.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import type { Mailbox } from '../model/site-mail.js';

/** Says what is wrong with an address on the node that serves mail, or returns null. */
export function findAddressFault(row: SiteObjectEntity, holder: ReportingNode): ServerCondition | null {
  if (row.kind !== 'mailbox') return null;
  const { quotaMegabytes } = (row as Mailbox).spec;
  const { usedBytes = 0 } = holder.report?.mailServer?.fullMailboxes?.find(({ address }) => address === row.name) ?? {};
  const share = quotaMegabytes === 0 ? 0 : usedBytes / (quotaMegabytes * 2 ** 20);
  if (share < ALMOST_FULL_SHARE) return null;
  const usage = `It uses ${Math.floor(100 * share)} % of its quota`;
  const advice = 'Delete messages, or raise the quota.';
  return share < 1
    ? { state: 'degraded', reason: `${usage}. ${advice}` }
    : { state: 'down', reason: `${usage}, so senders are asked to try again later. ${advice}` };
}
