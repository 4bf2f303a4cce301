import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type BackupLocation, formatBackupLocation } from '#libs/contracts';
import { createEd25519Key } from '#libs/uploads';
import { type ChangeResult, ChangesService } from '../../../changes/changes.service.js';
import { BackupDestinationEntity, readDestinationRow } from '../../../fleet/backups/backup-destination.entity.js';
import { readCluster } from '../../../fleet/cluster/read-cluster.js';
import type { Actor } from '../../../platform/actor/actor.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../../platform/http/headers/etag.js';
import { SEALED } from '../../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../../platform/secrets/secret-cipher.js';
import { AuditService } from '../../../records/audit/audit.service.js';
import { Announcements } from '../../../records/events/announcements.js';
import type { DestinationTestView, SetBackupDestination } from './backup-destination.dto.js';
import { chooseLocation } from './choose-location.js';
import { DestinationTests } from './destination-tests.js';
import { describeDestination, EVENT_SUBJECT, subjectOf } from './describe-destination.js';

type Row = BackupDestinationEntity;

interface Request {
  readonly actor: Actor;
  readonly precondition: Precondition;
  readonly dryRun: boolean;
}

interface Edit {
  readonly action: string;
  readonly title: string;
  /** What the recipients of alarms are told. */
  readonly message: string;
  readonly fields: Partial<Pick<Row, 'isEnabled' | 'location' | 'markerId' | 'warnings'>>;
}

/** Tests, saves and disables the cluster's backup destination. */
@Injectable()
export class BackupDestinations {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly tests: DestinationTests,
    private readonly audit: AuditService,
    private readonly announcements: Announcements,
    private readonly cipher: SecretCipher,
  ) {}

  async readPublicKey(): Promise<string> {
    return `${(await this.ensureRow()).sshPublicKey} directorate-backups`;
  }

  /** At the saved place, the test also fails if the backups are no longer there. */
  async test(actor: Actor, input: SetBackupDestination): Promise<DestinationTestView> {
    const row = await this.ensureRow();
    const location = await chooseLocation(input, row, this.cipher);
    const markerId = isSamePlace(row, location) ? row.markerId : null;
    const { nodeNames, warnings } = await this.tests.run(actor, { location, markerId, password: row.password });
    const entry = { actor, action: 'backup-destination.test', subject: subjectOf(row), result: 'succeeded' };
    const after = { place: formatBackupLocation(location) };
    await this.transactor.run((tx) => this.audit.append(tx, { ...entry, before: null, after, operationId: null }));
    return { nodeNames, warnings };
  }

  /** A dry run leaves out the test, because the test writes to the destination. */
  async enable(request: Request, input: SetBackupDestination): Promise<ChangeResult<Row>> {
    const { actor, precondition, dryRun } = request;
    const row = await this.ensureRow();
    assertMatches(precondition, row.revision);
    const wanted = { location: await chooseLocation(input, row, this.cipher), password: row.password, markerId: null };
    const tested = dryRun ? { ...wanted, warnings: [] } : await this.tests.run(actor, wanted);
    const { location } = tested;
    const place = formatBackupLocation(location);
    const formerId = isSamePlace(row, location) ? row.markerId : null;
    const markerId = tested.markerId ?? formerId;
    const warnings: string[] = [...tested.warnings];
    if (formerId !== null && markerId !== formerId)
      warnings.push(
        `The earlier backups were not found in ${place}. If a disk is not mounted, mount it and save the destination again.`,
      );
    return this.save(request, {
      action: 'backup-destination.set',
      title: `Send backups to ${place}`,
      message: `${actor.userName} set the backup destination to ${place}.`,
      fields: { isEnabled: true, location, markerId, warnings },
    });
  }

  async disable(request: Request): Promise<ChangeResult<Row>> {
    await this.ensureRow();
    return this.save(request, {
      action: 'backup-destination.disable',
      title: 'Disable backups',
      message: `${request.actor.userName} disabled the backups of the cluster.`,
      fields: { isEnabled: false, warnings: [] },
    });
  }

  private save({ precondition, ...request }: Request, { fields, message, ...names }: Edit): Promise<ChangeResult<Row>> {
    let isChanged = false;
    return this.changes.apply({
      ...request,
      ...names,
      work: async (tx) => {
        const row = await lockDestination(tx);
        assertMatches(precondition, row.revision);
        const before = describeDestination(row);
        const { location = row.location, markerId = row.markerId, isEnabled } = fields;
        const outdatesKit = !isDeepStrictEqual(location, row.location);
        isChanged = outdatesKit || markerId !== row.markerId || isEnabled !== row.isEnabled;
        if (outdatesKit) row.kitDownloadedAt = null;
        const object = await tx.save(Object.assign(row, fields));
        return { subject: subjectOf(row), before, after: describeDestination(object), object };
      },
      announce: async (tx) => {
        const event = { type: 'backup-destination-changed', severity: 'warning', subject: EVENT_SUBJECT } as const;
        if (isChanged) await this.announcements.announce(tx, { ...event, message });
        return 0;
      },
    });
  }

  /** The secrets are stored before their first use, so that a failed test leaves nothing that cannot be opened. */
  private async ensureRow(): Promise<Row> {
    const present = await readDestinationRow(this.transactor.reader);
    if (present !== undefined) return present;
    const encrypt = async (secret: string): Promise<string> => SEALED + (await this.cipher.encrypt(secret));
    const { publicKey, privateKey } = await createEd25519Key();
    const secrets = {
      password: await encrypt(generatePassword()),
      managerPassword: await encrypt(generatePassword()),
      sshPrivateKey: await encrypt(privateKey),
    };
    return this.transactor.run(async (tx) => {
      const { id } = await readCluster(tx);
      const row = { id, isEnabled: false, warnings: [], sshPublicKey: publicKey, ...secrets };
      await tx.createQueryBuilder().insert().into(BackupDestinationEntity).values(row).orIgnore().execute();
      return lockDestination(tx);
    });
  }
}

const generatePassword = (): string => randomBytes(32).toString('base64url');

const lockDestination = (tx: EntityManager): Promise<Row> =>
  tx.findOneOrFail(BackupDestinationEntity, { where: {}, lock: { mode: 'pessimistic_write' } });

const isSamePlace = (row: Row, location: BackupLocation): boolean =>
  describeDestination(row).place === formatBackupLocation(location);
