import type { EntityManager } from 'typeorm';
import { type FenceDevice, type PartnershipSection, VOTERS_NEEDED } from '#libs/contracts';
import { preparedRows } from '../../platform/database/prepared.js';

/** By the node that each switches off. */
export type FenceDevices = Readonly<Record<string, FenceDevice>>;

interface Agent {
  readonly sections?: readonly string[] | undefined;
}

/** Whether these voters are too few for a majority that outlives one of them, and know how to get on without. */
export const arePartners = (voters: readonly Agent[]): boolean =>
  voters.length > 0 &&
  voters.length < VOTERS_NEEDED &&
  voters.every(({ sections }) => sections?.includes('partnership') === true);

/** Each is told the other's device only. */
export async function partnershipsOf(
  tx: EntityManager,
  voters: readonly (Agent & { readonly id: string })[],
): Promise<Map<string, PartnershipSection>> {
  if (!arePartners(voters)) return new Map();
  const [row] = await preparedRows<{ devices: FenceDevices }>(
    tx,
    'SELECT fence_devices AS devices FROM redundancy_settings',
  );
  return new Map(
    voters.map(({ id }) => {
      const partnerId = voters.find((one) => one.id !== id)?.id ?? '';
      return [id, { fence: row?.devices[partnerId] ?? null, canBeFenced: row?.devices[id] !== undefined }];
    }),
  );
}

/** Whether an arbiter can be founded on these. */
export const areEnough = (voters: readonly Agent[]): boolean =>
  voters.length >= VOTERS_NEEDED || (voters.length === 2 && arePartners(voters));
