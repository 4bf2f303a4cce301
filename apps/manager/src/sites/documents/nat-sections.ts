import { isDeepStrictEqual } from 'node:util';
import type { EntityManager } from 'typeorm';
import type { DocumentSections, NatAddress } from '#libs/contracts';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import type { SectionSteps } from '../../fleet/machine-documents/section-steps.js';
import { readMailService, readPublicMailAddress } from '../../mail/model/mail-service.entity.js';
import { preparedRows } from '../../platform/database/prepared.js';

/** A node address counts without a site, because it keeps serving the sites that have moved to a virtual IP. */
const ADDRESSES_OF_SITES = `SELECT address, public_address AS "publicAddress" FROM address a
  WHERE public_address IS NOT NULL AND (
    node_id IN (SELECT id FROM machine WHERE 'app-server' = ANY (roles))
    OR EXISTS (SELECT FROM address b JOIN site ON virtual_ip = b.address AND state <> 'archived'
               WHERE a.address IN (b.address, b.paired_with)))
  ORDER BY id`;

/** Reads the section `nat`, which the app servers get only while the sites or the mail service are behind NAT. */
export async function readNatSections(
  tx: EntityManager,
  { machines }: SectionContext,
): Promise<ReadonlyMap<string, DocumentSections>> {
  const nat = { sites: await preparedRows<NatAddress>(tx, ADDRESSES_OF_SITES), mail: await readMailAddress(tx) };
  if (nat.sites.length === 0 && nat.mail === null) return new Map();
  return new Map(machines.filter(({ roles }) => roles.includes('app-server')).map(({ id }) => [id, { nat }]));
}

async function readMailAddress(tx: EntityManager): Promise<NatAddress | null> {
  const spec = (await readMailService(tx))?.spec;
  if (spec === undefined) return null;
  const publicAddress = await readPublicMailAddress(tx, spec);
  return publicAddress === spec.address ? null : { address: spec.address, publicAddress };
}

export const NAT_STEPS: SectionSteps = {
  nat: (before, after) =>
    isDeepStrictEqual(before, after)
      ? []
      : [{ command: 'update the hairpin rules and the FTPS server', reason: 'the public addresses have changed' }],
};
