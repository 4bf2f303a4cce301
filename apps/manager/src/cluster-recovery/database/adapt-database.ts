import type { ManagerConfig } from '#libs/config';
import { type RenewedKit, writeBackupCredentials } from '../../backups/model/backup-destination.entity.js';
import type { MachineAddress } from '../../fleet/machines/machine.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { SystemClock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { AuditService } from '../../records/audit/audit.service.js';
import type { RecoveryPlan } from '../plan/describe-plan.js';
import { endUnfinishedWork } from './end-work.js';
import { moveAddresses } from './move-addresses.js';
import { replaceNodes } from './replace-nodes.js';
import { withTransaction } from './transaction.js';

export interface NewHost {
  readonly nodeId: string;
  readonly addresses: readonly MachineAddress[];
}

/** Turns the database of the lost cluster into that of a cluster which waits for this host as its only node. */
export function adaptDatabase(
  config: ManagerConfig,
  kit: RenewedKit,
  plan: RecoveryPlan,
  host: NewHost,
): Promise<void> {
  const { cluster, moves, quorumIp, isRehearsal } = plan;
  return withTransaction(config, async (tx) => {
    await tx.query('UPDATE cluster SET is_rehearsal = $1', [isRehearsal]);
    await endUnfinishedWork(tx);
    await replaceNodes(tx, { id: host.nodeId, addresses: [quorumIp, ...host.addresses.map(({ address }) => address)] });
    await moveAddresses(tx, plan, host);
    // The backups may have moved, or have new credentials, since this one was made.
    await writeBackupCredentials(tx, new SecretCipher(config), kit);
    // The lost nodes no longer count as holders, so that the recovery does not replace these credentials at once.
    await tx.query(
      `UPDATE backup_destination SET is_enabled = true, is_abandoned = false, warnings = '{}',
         holder_ids = '{}', next_holder_ids = '{}'`,
    );
    await new AuditService(new Transactor(tx.dataSource), new SystemClock()).append(tx, {
      actor: SYSTEM_ACTOR,
      action: 'cluster.recover',
      subject: { type: 'cluster', id: kit.clusterId, name: cluster.name },
      before: { quorumIp: cluster.quorumIp, nodes: cluster.nodes.map(({ name }) => name) },
      after: { quorumIp, addresses: Object.fromEntries(moves), isRehearsal },
      result: 'succeeded',
      operationId: null,
    });
  });
}
