import { ApiProperty } from '@nestjs/swagger';
import {
  AVAILABILITY_STATES,
  type AvailabilityState,
  ClientAvailabilityView,
} from '../../fleet/availability/availability.dto.js';
import { SiteProblemView } from '../health/site-problem.dto.js';

const RESOURCE_KINDS = ['store', 'database-service', 'mail-service', 'dns-service', 'sms'] as const;
const STATE = { enum: AVAILABILITY_STATES, enumName: 'AvailabilityState' };
const COUNT = { type: 'integer' } as const;

export class AvailabilityCountsView {
  /** The worst state. */
  @ApiProperty(STATE)
  state!: AvailabilityState;

  /** Without those that are off. */
  @ApiProperty(COUNT)
  total!: number;

  @ApiProperty(COUNT)
  working!: number;

  @ApiProperty(COUNT)
  off!: number;

  @ApiProperty(COUNT)
  spareReady!: number;

  @ApiProperty(COUNT)
  spareLost!: number;

  @ApiProperty(COUNT)
  spareUnknown!: number;
}

export class SummaryResourceView {
  @ApiProperty({ enum: RESOURCE_KINDS })
  kind!: (typeof RESOURCE_KINDS)[number];

  id!: string;
  name!: string;
  availability!: ClientAvailabilityView;

  /** The nodes that are set up to run it. Empty for an external server. */
  nodeIds!: string[];

  /** The nodes that report that they run it now. */
  activeNodeIds!: string[];

  /** The writer role with which it moves. */
  roleId!: string | null;
}

export class CertificateCountsView {
  /** The active sites that have a certificate, or wait for one from an enabled CA. */
  @ApiProperty(COUNT)
  total!: number;

  @ApiProperty(COUNT)
  valid!: number;

  /** Valid certificates with less than 14 days and less than a quarter of their lifetime left. */
  @ApiProperty(COUNT)
  expiring!: number;

  @ApiProperty(COUNT)
  expired!: number;
}

export class SiteBackupCountsView {
  @ApiProperty(COUNT)
  total!: number;

  /** The sites whose files and databases were backed up in the last two days. */
  @ApiProperty(COUNT)
  recent!: number;

  /** The sites that were created more than two days ago, and have no recent backup. */
  @ApiProperty(COUNT)
  overdue!: number;

  /** The sites whose last test restore failed. */
  @ApiProperty(COUNT)
  damaged!: number;

  /** The time of the newest backup. */
  lastAt!: Date | null;
}

export class FullestStoreView {
  name!: string;

  @ApiProperty({ type: 'integer', format: 'int64' })
  totalBytes!: number;

  @ApiProperty({ type: 'integer', format: 'int64' })
  freeBytes!: number;
}

/** A figure is null if the cluster does not use the feature. */
export class HealthSummaryView {
  /** The worst state of the sites, the virtual services, mail, DNS and SMS. `off` if the cluster serves nothing. */
  @ApiProperty(STATE)
  state!: AvailabilityState;

  @ApiProperty({ example: '39 of 40 sites work; 1 waits for its database' })
  headline!: string;

  @ApiProperty({ type: AvailabilityCountsView, nullable: true })
  sites!: AvailabilityCountsView | null;

  /** Worst first. */
  @ApiProperty({ type: [SiteProblemView] })
  siteProblems!: SiteProblemView[];

  @ApiProperty({ type: AvailabilityCountsView, nullable: true })
  virtualServices!: AvailabilityCountsView | null;

  @ApiProperty({ type: AvailabilityCountsView, nullable: true })
  databaseServices!: AvailabilityCountsView | null;

  @ApiProperty({ type: AvailabilityCountsView, nullable: true })
  stores!: AvailabilityCountsView | null;

  /** The stores, the database services, and mail, DNS and SMS. */
  @ApiProperty({ type: [SummaryResourceView] })
  resources!: SummaryResourceView[];

  /** Up to 30 seconds old. */
  @ApiProperty({ type: CertificateCountsView, nullable: true })
  certificates!: CertificateCountsView | null;

  /** Up to 30 seconds old. */
  @ApiProperty({ type: SiteBackupCountsView, nullable: true })
  siteBackups!: SiteBackupCountsView | null;

  /** Of the stores whose size was reported recently. */
  @ApiProperty({ type: FullestStoreView, nullable: true })
  fullestStore!: FullestStoreView | null;
}
