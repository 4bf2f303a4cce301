import { randomBytes } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type BackupLocation, formatBackupLocation } from '#libs/contracts';
import { createEd25519Key } from '#libs/uploads';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { BackupDestinationEntity, readDestinationRow } from '../model/backup-destination.entity.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { Actor } from '../../platform/actor/actor.js';
import { dryRun } from '../../platform/database/dry-run.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { AuditService } from '../../records/audit/audit.service.js';
import { Announcements } from '../../records/events/announcements.js';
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
  /** The notice for the recipients of alarms. */
  readonly message: string;
  readonly fields: Partial<
    Pick<Row, 'isEnabled' | 'isAbandoned' | 'location' | 'markerId' | 'warnings' | 'testedNodeIds'>
  >;
}

/** Tests, saves and disables the cluster's backup destination. */
@Injectable()
export class BackupDestinations {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly tests: DestinationTests,
    private readonly audit: AuditService,
    private readonly alarms: AlarmsService,
    private readonly announcements: Announcements,
    private readonly cipher: SecretCipher,
  ) {}

  async readPublicKey(): Promise<string> {
    const { sshPublicKey } = await this.transactor.run((tx) => this.lockRow(tx));
    return `${sshPublicKey} directorate-backups`;
  }

  /** At the saved place, the test also fails if the backups are no longer there. */
  async test(actor: Actor, input: SetBackupDestination): Promise<DestinationTestView> {
    const { row, location } = await this.prepare(input);
    const markerId = isSamePlace(row, location) ? row.markerId : null;
    const { testers, warnings, skipped } = await this.tests.run(actor, { location, markerId, ...passwordsOf(row) });
    const entry = { actor, action: 'backup-destination.test', subject: subjectOf(row), result: 'succeeded' };
    const after = { place: formatBackupLocation(location) };
    await this.transactor.run((tx) => this.audit.append(tx, { ...entry, before: null, after, operationId: null }));
    return { nodeNames: testers.map(({ name }) => name), warnings: [...warnings, ...skipped] };
  }

  /** A dry run leaves out the test, because the test writes to the destination. */
  async enable(request: Request, input: SetBackupDestination): Promise<ChangeResult<Row>> {
    const { actor } = request;
    const { row, ...chosen } = await this.prepare(input, request);
    const wanted = { ...chosen, ...passwordsOf(row), markerId: null };
    const tested = request.dryRun ? { ...wanted, warnings: [], testers: [] } : await this.tests.run(actor, wanted);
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
      fields: {
        isEnabled: true,
        isAbandoned: false,
        location,
        markerId,
        warnings,
        testedNodeIds: tested.testers.map(({ id }) => id),
      },
    });
  }

  /**
   * The credentials of a disabled destination are still replaced, because it still has backups. If that fails and the
   * admin disables backups once more, the destination is given up, which clears the alarm.
   */
  async disable(request: Request): Promise<ChangeResult<Row>> {
    const row = await readDestinationRow(this.transactor.reader);
    if (row?.isEnabled === false && (await this.alarms.raised('backup-credentials')).size > 0) {
      return this.save(request, {
        action: 'backup-destination.disable',
        title: 'Give up the backup destination',
        message: `${request.actor.userName} gave up the backup destination. If it still exists, a removed node can reach its backups.`,
        fields: { isEnabled: false, isAbandoned: true, warnings: [] },
      });
    }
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
        const row = await this.lockRow(tx);
        assertMatches(precondition, row.revision);
        const before = describeForAudit(row);
        const { location = row.location, markerId = row.markerId, isAbandoned = row.isAbandoned, isEnabled } = fields;
        const outdatesKit = !isDeepStrictEqual(location, row.location);
        isChanged =
          outdatesKit || markerId !== row.markerId || isEnabled !== row.isEnabled || isAbandoned !== row.isAbandoned;
        if (outdatesKit) row.kitDownloadedAt = null;
        if (location !== null && !isSamePlace(row, location)) row.formerCredentials = null;
        const object = await tx.save(Object.assign(row, fields));
        return { subject: subjectOf(row), before, after: describeForAudit(object), object };
      },
      announce: async (tx) => {
        const event = { type: 'backup-destination-changed', severity: 'warning', subject: EVENT_SUBJECT } as const;
        if (isChanged) await this.announcements.announce(tx, { ...event, message });
        return 0;
      },
    });
  }

  /** The secrets are stored before their first use, so that a failed test leaves nothing that cannot be opened. */
  private prepare(input: SetBackupDestination, request?: Request): Promise<{ row: Row; location: BackupLocation }> {
    const work = async (tx: EntityManager): Promise<{ row: Row; location: BackupLocation }> => {
      const row = await this.lockRow(tx);
      if (request !== undefined) assertMatches(request.precondition, row.revision);
      return { row, location: await chooseLocation(input, row, this.cipher) };
    };
    return request?.dryRun === true ? dryRun(this.transactor, work) : this.transactor.run(work);
  }

  /** Creates the row with new secrets if there is none. */
  private async lockRow(tx: EntityManager): Promise<Row> {
    if ((await readDestinationRow(tx)) === undefined) {
      const encrypt = async (secret: string): Promise<string> => SEALED + (await this.cipher.encrypt(secret));
      const { publicKey, privateKey } = await createEd25519Key();
      const row = {
        id: (await readCluster(tx)).id,
        isEnabled: false,
        warnings: [],
        testedNodeIds: [],
        password: await encrypt(generatePassword()),
        managerPassword: await encrypt(generatePassword()),
        sshPrivateKey: await encrypt(privateKey),
        sshPublicKey: publicKey,
      };
      await tx.createQueryBuilder().insert().into(BackupDestinationEntity).values(row).orIgnore().execute();
    }
    return tx.findOneOrFail(BackupDestinationEntity, { where: {}, lock: { mode: 'pessimistic_write' } });
  }
}

const describeForAudit = (row: Row): object => ({ ...describeDestination(row), isAbandoned: row.isAbandoned });

const generatePassword = (): string => randomBytes(32).toString('base64url');

const passwordsOf = ({ password, formerPasswords }: Row): Pick<Row, 'password' | 'formerPasswords'> => ({
  password,
  formerPasswords,
});

const isSamePlace = (row: Row, location: BackupLocation): boolean =>
  describeDestination(row).place === formatBackupLocation(location);
