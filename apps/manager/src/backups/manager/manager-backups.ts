import { writeFile } from 'node:fs/promises';
import { Inject, Injectable } from '@nestjs/common';
import type { BackupStatus } from '#libs/contracts';
import { readBackupDestination } from '../model/backup-destination.entity.js';
import { hashDestination, readDestinationRecord, requestFileOf } from '../model/destination-record.js';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { type BackupFacts, judgeManagerBackup } from './manager-backup-state.js';

/** Requests backups of the manager at the cluster's destination, and reads their results. systemd runs them. */
@Injectable()
export class ManagerBackups {
  private lastRequest: { readonly at: Date; readonly destinationHash: string | undefined } | null = null;

  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly transactor: Transactor,
    private readonly cipher: SecretCipher,
    private readonly rehearsal: Rehearsal,
    private readonly clock: Clock,
  ) {}

  /** Returns null if the manager is not backed up to a destination. */
  async status(): Promise<BackupStatus | null> {
    const facts = await this.readFacts();
    return facts && judgeManagerBackup(facts);
  }

  /** Returns the time of the request, for `findOutcome`. */
  async request(): Promise<Date> {
    this.rehearsal.refuse('make backups');
    const destinationHash = (await this.readFacts())?.destinationHash;
    const at = this.clock.now();
    // A request that cannot be written counts too, so that the missing backup raises the alarm.
    this.lastRequest = { at, destinationHash };
    await writeFile(requestFileOf(this.config.stateDir), '');
    return at;
  }

  /** Returns null until a backup that began after the request has ended. */
  async findOutcome(requestedAt: Date): Promise<{ isGood: boolean; message: string } | null> {
    const facts = await this.readFacts();
    if (facts === null) return { isGood: false, message: 'The cluster has no backup destination.' };
    const { state, detail } = judgeManagerBackup({ ...facts, requestedAt });
    return state === 'waiting' || state === 'running' ? null : { isGood: state === 'done', message: detail };
  }

  async readFacts(): Promise<BackupFacts | null> {
    const destination = this.rehearsal.isOn ? null : await readBackupDestination(this.transactor.reader, this.cipher);
    if (destination === null) return null;
    const destinationHash = hashDestination(destination);
    const record = await readDestinationRecord(this.config.stateDir);
    const requestedAt = this.lastRequest?.destinationHash === destinationHash ? this.lastRequest.at : null;
    return { now: this.clock.now(), destinationHash, record, requestedAt };
  }
}
