import type { EntityManager } from 'typeorm';
import { type PartnershipSection, VOTERS_NEEDED } from '#libs/contracts';
import { preparedRows } from '../../platform/database/prepared.js';
import type { FenceDevices } from '../model/settings.entity.js';

interface Agent {
  readonly sections?: readonly string[] | undefined;
}

/**
 * Whether the voters run in two-node mode, without a witness. That is the case if there are fewer than three voters and
 * all have finished joining.
 */
export const arePartners = (voters: readonly Agent[]): boolean =>
  voters.length > 0 &&
  voters.length < VOTERS_NEEDED &&
  voters.every(({ sections }) => sections?.includes('partnership') === true);

/** Each voter receives only the other voter's fence device. */
export async function partnershipsOf(
  tx: EntityManager,
  voters: readonly (Agent & { readonly id: string })[],
): Promise<Map<string, PartnershipSection>> {
  if (!arePartners(voters)) return new Map();
  const [row] = await preparedRows<{ devices: FenceDevices; router: string | null }>(
    tx,
    `SELECT fence_devices AS devices, spec #>> '{tieBreaker,routerAddress}' AS router FROM redundancy_settings`,
  );
  const tieBreaker = typeof row?.router === 'string' ? { routerAddress: row.router } : {};
  return new Map(
    voters.map(({ id }) => {
      const partnerId = voters.find((one) => one.id !== id)?.id ?? '';
      const fence = row?.devices[partnerId] ?? null;
      return [id, { fence, canBeFenced: row?.devices[id] !== undefined, ...tieBreaker }];
    }),
  );
}

/** Whether these voters are enough to create an arbiter. */
export const areEnough = (voters: readonly Agent[]): boolean =>
  voters.length >= VOTERS_NEEDED || (voters.length === 2 && arePartners(voters));
