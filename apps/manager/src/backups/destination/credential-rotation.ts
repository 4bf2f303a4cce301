import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type BackupCredentials, type BackupLocation, type CredentialChange } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { readEd25519PublicKey } from '#libs/uploads';
import { ChangesService } from '../../changes/changes.service.js';
import {
  BackupDestinationEntity,
  decryptDestination,
  decryptFormerPasswords,
  encryptCredentials,
  readDestinationRow,
} from '../model/backup-destination.entity.js';
import { deriveNextCredentials } from '../model/next-credentials.js';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { Announcements } from '../../records/events/announcements.js';
import { describeDestination, EVENT_SUBJECT, subjectOf } from './describe-destination.js';
import { canChangeCredentials, mayHostData, readRepositories } from './repositories.js';

/** A row that has a location. */
type Row = BackupDestinationEntity & BackupCredentials;

/** A command that takes longer goes on, and the next attempt finds its work done. */
const PATIENCE_MS = 120_000;
const REPLACED =
  'The credentials of the backups were replaced, because a node that knew them was removed. Download the recovery kit again.';

/**
 * Replaces the credentials that a removed node knew, in three steps that can each be repeated: a node adds the next
 * credentials at the destination, all nodes get them, and a node removes the old ones.
 */
@Injectable()
export class CredentialRotation {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly questions: MachineQuestions,
    private readonly changes: ChangesService,
    private readonly announcements: Announcements,
    private readonly cipher: SecretCipher,
  ) {}

  /** Records who knows the credentials. Returns null while there are none to protect, and else whether to call `advance`. */
  async examine(): Promise<{ readonly row: Row; readonly isDue: boolean } | null> {
    const { reader } = this.transactor;
    const row = await readDestinationRow(reader);
    if (!hasLocation(row)) return null;
    const newIds = (await this.listHolders()).map(({ id }) => id).filter((id) => !row.holderIds.includes(id));
    // Plain SQL keeps the revision, because the setting has not changed.
    if (newIds.length > 0) await reader.query('UPDATE backup_destination SET holder_ids = holder_ids || $1', [newIds]);
    if (row.isAbandoned) return null;
    const remainingIds = await selectRemaining(reader, row.holderIds);
    return { row, isDue: row.formerCredentials !== null || remainingIds.length < row.holderIds.length };
  }

  async advance(row: Row): Promise<void> {
    const present = { location: row.location, password: row.password };
    if (row.formerCredentials !== null) {
      await this.ask({ step: 'remove', old: row.formerCredentials, next: present });
      await this.transactor.reader.query('UPDATE backup_destination SET former_credentials = NULL');
      return;
    }
    const decrypted = await decryptDestination(row, this.cipher);
    const formerPasswords = await decryptFormerPasswords(row, this.cipher);
    let plain = deriveNextCredentials(decrypted);
    // A recovery from an older disk goes back to a former password, and a removed node may know the ones after it.
    while (formerPasswords.includes(plain.password)) plain = deriveNextCredentials({ ...decrypted, ...plain });
    const next = await encryptCredentials(plain, this.cipher);
    await this.ask({ step: 'add', old: present, next });
    await this.switchTo(row, next, plain.location);
  }

  /** Managers count too, because their agents test the destination. */
  private async listHolders(): Promise<ReportingNode[]> {
    const repositories = await readRepositories(this.transactor.reader);
    const nodes = await this.reports.readAll();
    return nodes.filter((node) => node.roles.includes('manager') || mayHostData(node, repositories));
  }

  private async ask(change: Omit<CredentialChange, 'repositories'>): Promise<void> {
    const able = (await this.listHolders()).filter(canChangeCredentials);
    const node = able.find(({ report }) => report?.ownBackupPlace === undefined) ?? able[0];
    if (node === undefined)
      throw new Error('No node with stores or databases is up with an agent of release 0.5 or later.');
    const repositories = (await readRepositories(this.transactor.reader)).map(({ name }) => name);
    if (change.step === 'add')
      await this.transactor.reader.query(
        'UPDATE backup_destination SET next_holder_ids = array_append(array_remove(next_holder_ids, $1), $1)',
        [node.id],
      );
    const title = change.step === 'add' ? 'Add new credentials' : 'Remove the former credentials';
    await this.questions.queryNode(SYSTEM_ACTOR, {
      machineId: node.id,
      machineName: node.name,
      type: 'backup.change-credentials',
      kind: 'backup-destination.change-credentials',
      patienceMs: PATIENCE_MS,
      payload: { ...change, repositories },
      title: `${title} at the backup destination`,
      step: title,
    });
  }

  private async switchTo(seen: Row, next: BackupCredentials, plain: BackupLocation): Promise<void> {
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      action: 'backup-destination.replace-credentials',
      title: 'Replace the credentials of the backups',
      dryRun: false,
      work: async (tx) => {
        const row = await tx.findOneOrFail(BackupDestinationEntity, { where: {}, lock: { mode: 'pessimistic_write' } });
        if (row.revision !== seen.revision) throw new DomainError('conflict', 'The destination was changed meanwhile.');
        const before = describeDestination(row);
        const { location, password } = seen;
        Object.assign(row, next, { formerCredentials: { location, password }, kitDownloadedAt: null });
        row.formerPasswords = [...row.formerPasswords, password];
        row.holderIds = [...new Set([...(await selectRemaining(tx, row.holderIds)), ...row.nextHolderIds])];
        row.nextHolderIds = [];
        if (location.kind === 's3') row.exposedAccessKeyId = location.accessKeyId;
        if (next.location.kind === 'sftp' && plain.kind === 'sftp') {
          row.sshPrivateKey = next.location.privateKey;
          row.sshPublicKey = readEd25519PublicKey(plain.privateKey);
        }
        const object = await tx.save(row);
        return { subject: subjectOf(row), before, after: describeDestination(object), object };
      },
      announce: async (tx) => {
        const event = { type: 'backup-destination-changed', severity: 'warning', subject: EVENT_SUBJECT } as const;
        await this.announcements.announce(tx, { ...event, message: REPLACED });
        return 0;
      },
    });
  }
}

async function selectRemaining(tx: EntityManager, nodeIds: readonly string[]): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>('SELECT id FROM machine WHERE id = ANY($1)', [nodeIds]);
  return rows.map(({ id }) => id);
}

const hasLocation = (row: BackupDestinationEntity | undefined): row is Row =>
  row !== undefined && row.location !== null;
