import { Injectable } from '@nestjs/common';
import type { BackupStatus } from '#libs/contracts';
import { readDatabaseServices } from '../../databases/model/database-service.entity.js';
import { ServiceConditions } from '../../databases/status/service-conditions.js';
import { type BackupDestinationEntity, readDestinationRow } from '../model/backup-destination.entity.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { hostNodeIdOf } from '../../storage/model/replica.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { ManagerBackups } from '../manager/manager-backups.js';
import type { BackupCoverageView, BackupDestinationView } from './backup-destination.dto.js';
import { describeDestination } from './describe-destination.js';
import { mayHostData, readRepositories } from './repositories.js';

/** A store or a database service. */
export interface BackupSubject extends Pick<BackupCoverageView, 'kind' | 'name'> {
  readonly id: string;
  /** Undefined if no node reports that it serves the subject. */
  readonly node: ReportingNode | undefined;
  readonly backup: BackupStatus | undefined;
  readonly isExternalStore: boolean;
}

/** Finds out what is backed up, where to and when. */
@Injectable()
export class BackupCoverage {
  constructor(
    private readonly transactor: Transactor,
    private readonly reports: Reports,
    private readonly services: ServiceConditions,
    private readonly managerBackups: ManagerBackups,
  ) {}

  /** `changed` is the result of a change, which a dry run has not stored. */
  async view(changed?: BackupDestinationEntity): Promise<BackupDestinationView> {
    const row = changed ?? (await readDestinationRow(this.transactor.reader));
    const settings = describeDestination(row);
    const place = settings.isEnabled ? settings.place : null;
    const subjects = (await this.listSubjects()).map((subject) =>
      describeSubject(subject, place, row?.markerId ?? null),
    );
    const coverage = [describeManager(await this.managerBackups.status(), place), ...subjects];
    const warnings = row?.isEnabled === true ? [...row.warnings, ...(await this.warnOfNodes(row, subjects))] : [];
    return { ...settings, coverage, warnings };
  }

  async listSubjects(): Promise<BackupSubject[]> {
    const { reader } = this.transactor;
    const nodes = await this.reports.readAll();
    const conditions = await this.services.read();
    const stores = (await readEntities(reader, StoreEntity, 'ORDER BY name')).map((store): BackupSubject => {
      const node = nodes.find(({ id }) => id === hostNodeIdOf(store));
      const observed = node?.report?.stores?.find(({ id }) => id === store.id);
      const isExternalStore = store.kind !== 'machine';
      return {
        kind: 'store',
        id: store.id,
        name: store.name,
        node: observed && node,
        backup: observed?.backup,
        isExternalStore,
      };
    });
    const services = (await readDatabaseServices(reader)).map(({ id, name }): BackupSubject => {
      const writer = conditions.get(id)?.writer;
      return {
        kind: 'database-service',
        id,
        name,
        node: writer?.node,
        backup: writer?.server.backup,
        isExternalStore: false,
      };
    });
    return [...stores, ...services];
  }

  private async warnOfNodes(row: BackupDestinationEntity, subjects: readonly BackupCoverageView[]): Promise<string[]> {
    const repositories = await readRepositories(this.transactor.reader);
    const isProven = ({ id, name }: ReportingNode): boolean =>
      row.testedNodeIds.includes(id) || subjects.some(({ nodeName, backedUpAt }) => nodeName === name && backedUpAt);
    const nodes = (await this.reports.readAll()).filter((node) => mayHostData(node, repositories));
    return nodes.flatMap((node) => warnOfNode(node, isProven(node)) ?? []);
  }
}

function warnOfNode(node: ReportingNode, isProven: boolean): string | null {
  const { name, report } = node;
  const uncovered = `The recovery kit does not cover ${name}`;
  // Without a report, the backups that the node has made are unknown too.
  if (report === null)
    return isProven ? null : `${name} sends no reports, so it is unknown whether it can make backups.`;
  if (report.ownBackupPlace !== undefined)
    return `${uncovered}, which backs up to ${report.ownBackupPlace} with its own password. Remove DIRECTORATE_AGENT_BACKUP_TO there, and restart its agent.`;
  // A standby makes no backups, so it would meet a missing mount or a firewall only after a failover.
  return isProven
    ? null
    : `${name} has not reached the destination yet. To test it, save the destination again: directorate backups enable`;
}

function describeManager(backup: BackupStatus | null, place: string | null): BackupCoverageView {
  const row = { kind: 'manager', name: 'manager', nodeName: null } as const;
  if (backup !== null) return { ...row, place, state: backup.state, detail: backup.detail, backedUpAt: backup.at };
  return {
    ...row,
    place: null,
    state: 'off',
    detail: 'It is not backed up to a destination of the cluster.',
    backedUpAt: null,
  };
}

function describeSubject(
  subject: BackupSubject,
  clusterPlace: string | null,
  markerId: string | null,
): BackupCoverageView {
  const { kind, name, node, backup, isExternalStore } = subject;
  const row = { kind, name, nodeName: node?.name ?? null, place: null, backedUpAt: null };
  if (isExternalStore) return { ...row, state: 'off', detail: 'Directorate does not back up external NFS servers.' };
  if (node === undefined) return { ...row, state: 'unknown', detail: 'No node reports that it serves this data.' };
  const place = node.report?.ownBackupPlace ?? clusterPlace;
  const used = node.report?.backupDestination;
  const isOutdated = used !== undefined && (used.place !== place || used.markerId !== markerId);
  if (backup !== undefined && !isOutdated)
    return { ...row, place, state: backup.state, detail: backup.detail, backedUpAt: backup.at };
  if (place === null) return { ...row, state: 'off', detail: `${node.name} has no backup destination.` };
  return { ...row, place, state: 'waiting', detail: `${node.name} has not applied the destination yet.` };
}
