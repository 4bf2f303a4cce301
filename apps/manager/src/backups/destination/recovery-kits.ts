import { Injectable } from '@nestjs/common';
import { formatBackupLocation, type RecoveryKit } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { ChangesService } from '../../changes/changes.service.js';
import {
  BackupDestinationEntity,
  decryptDestination,
  decryptFormerPasswords,
} from '../model/backup-destination.entity.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { Announcements } from '../../records/events/announcements.js';
import type { RecoveryKitView } from './backup-destination.dto.js';
import { EVENT_SUBJECT, subjectOf } from './describe-destination.js';

/** Hands out the recovery kit. It opens all data and keys of the cluster, so each download is audited and announced. */
@Injectable()
export class RecoveryKits {
  constructor(
    private readonly changes: ChangesService,
    private readonly announcements: Announcements,
    private readonly cipher: SecretCipher,
    private readonly clock: Clock,
  ) {}

  async download(actor: Actor): Promise<RecoveryKitView> {
    const now = this.clock.now();
    const { object: kit } = await this.changes.store<RecoveryKit>({
      actor,
      action: 'backup-destination.download-kit',
      title: 'Download the recovery kit',
      dryRun: false,
      work: async (tx) => {
        const row = await tx.findOne(BackupDestinationEntity, { where: {}, lock: { mode: 'pessimistic_write' } });
        if (!row?.location) {
          const hint = 'Set one with "directorate backups enable".';
          throw new DomainError('conflict', 'There is no recovery kit, because no backup destination is set.', {
            hint,
          });
        }
        const { location, password, managerPassword } = row;
        const cluster = await readCluster(tx);
        const object: RecoveryKit = {
          format: 'directorate-recovery-kit/1',
          clusterId: cluster.id,
          clusterName: cluster.name,
          createdAt: now.toISOString(),
          ...(await decryptDestination({ location, password, managerPassword }, this.cipher)),
          formerPasswords: await decryptFormerPasswords(row, this.cipher),
        };
        // Plain SQL keeps the revision, because the setting has not changed.
        await tx.query('UPDATE backup_destination SET kit_downloaded_at = $1', [now]);
        await this.announcements.announce(tx, {
          type: 'recovery-kit-downloaded',
          severity: 'warning',
          subject: EVENT_SUBJECT,
          message: `${actor.userName} downloaded the recovery kit.`,
        });
        return { subject: subjectOf(row), before: null, after: { place: formatBackupLocation(location) }, object };
      },
    });
    const fileName = `recovery-kit-${kit.clusterName ?? 'directorate'}-${kit.createdAt.slice(0, 10)}.json`;
    return { fileName, text: `${JSON.stringify(kit, null, 2)}\n` };
  }
}
