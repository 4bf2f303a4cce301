import type { DocumentSections } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { listMailNodes } from '../../mail/model/mail-nodes.js';
import { servesPinnedCertificate } from '../../mail/model/outdated-agents.js';
import { readMailRelay, toServedRelay } from '../../mail/model/mail-relay.entity.js';
import { readMailService, toOwnRelay } from '../../mail/model/mail-service.entity.js';
import { readRotatedSitesPassword } from '../../mail/model/sites-login.js';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { readThumbprint } from '../../https/model/read-certificates.js';
import { readCopies, readOpenMoves } from '../../storage/model/site-move.repository.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import type { StoreUsers } from '../../storage/stores/store-users.js';
import { readRestoreHolds } from '../model/restore-holds.js';
import type { PurgedDirectory } from './hosting-sections.js';
import { listMovingAddresses } from './moving-addresses.js';
import { reuseOrBuildSections } from './reused-sections.js';
import type { SiteSnapshots } from './site-snapshots.js';
import { withPrivateFirst } from '../../fleet/cluster/private-network.js';
import { readRecoveries } from '../../node-recovery/model/recovery.js';

/** The most purged directories that a node's configuration document can list. */
const PURGED_MAX = 10_000;

/** Reads the sections `stores`, `mounts` and `sites` of all nodes. */
export async function readHosting(
  tx: EntityManager,
  { machines, virtualIps, quorumIp, privateIp }: SectionContext,
  snapshots: SiteSnapshots,
  users: StoreUsers,
  cipher: SecretCipher,
): Promise<ReadonlyMap<string, DocumentSections>> {
  const stores = await readEntities(tx, StoreEntity, 'ORDER BY id');
  if (stores.length === 0) return new Map();
  const sites = await snapshots.read(tx);
  const purged = await preparedRows<PurgedDirectory>(
    tx,
    `SELECT store_id AS "storeId", name, uid FROM site_identity i WHERE purged_at IS NOT NULL
       AND NOT EXISTS (SELECT FROM site WHERE site.name = i.name) ORDER BY purged_at DESC, name LIMIT ${PURGED_MAX}`,
  );
  const borrowed = listMovingAddresses({ machines, virtualIps, quorumIp });
  const moving = { moves: await readOpenMoves(tx), copies: await readCopies(tx) };
  const [relay, stored] = [await readMailRelay(tx), (await readMailService(tx))?.spec];
  const rotated = stored && (await readRotatedSitesPassword(tx, cipher, machines));
  const mail = stored && { ...stored, sitesPassword: rotated ?? stored.sitesPassword };
  return reuseOrBuildSections({
    // The mail service uses the relay in turn.
    mailRelay:
      mail === undefined
        ? relay && toServedRelay(relay)
        : toOwnRelay(mail, listMailNodes(machines).every(servesPinnedCertificate)),
    mailQueue: mail && { storeId: mail.store, uid: mail.queueUid },
    stores,
    users: await users.read(tx),
    sites,
    purged,
    machines: machines.map((machine) => withPrivateFirst(machine, privateIp)),
    privateIp,
    borrowed,
    moving,
    recoveries: await readRecoveries(tx),
    restoreHolds: await readRestoreHolds(tx),
    acmeThumbprint: await readThumbprint(tx),
  });
}
