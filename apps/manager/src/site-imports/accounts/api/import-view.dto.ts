import { ApiProperty } from '@nestjs/swagger';
import type { Remedy } from '#libs/errors';
import { ObjectView } from '../../../platform/http/bodies/object.dto.js';
import { ImportSourceView } from '../../files/site-import.dto.js';
import { IMPORT_STATES, type ImportState } from '../../model/account-import.js';
import { AccountImportChoices } from './import-request.dto.js';
import { RemedyProperty } from '../../../platform/http/problems/remedy.dto.js';

export const IMPORT_STEP_STATES = ['pending', 'running', 'done', 'stopped'] as const;
const BYTES = { type: 'integer', format: 'int64' } as const;
const TEXTS = { type: 'string', isArray: true } as const;
const OPTIONAL_TEXT = { type: 'string', nullable: true } as const;

export class PlannedMailView {
  domain!: string;

  @ApiProperty({ type: 'integer' })
  mailboxes!: number;

  @ApiProperty({ type: 'integer' })
  forwarders!: number;

  @ApiProperty(BYTES)
  bytes!: number;
}

export class PlannedSiteView {
  name!: string;

  /** False if an earlier import has created the site. Its files and databases are then replaced, and kept as copies. */
  isNew!: boolean;

  @ApiProperty(TEXTS)
  domains!: string[];

  /** The document root, relative to the former home directory. */
  root!: string;

  /** All that the site gets of the former home directory. */
  @ApiProperty(TEXTS)
  paths!: string[];

  @ApiProperty(BYTES)
  bytes!: number;

  /** The quota of a new site. 0 means no limit. */
  @ApiProperty({ type: 'integer' })
  quotaMegabytes!: number;

  @ApiProperty({ ...TEXTS, example: ['WordPress'] })
  applications!: string[];

  @ApiProperty(OPTIONAL_TEXT)
  formerPhpVersion!: string | null;

  /** Null for the newest. */
  @ApiProperty(OPTIONAL_TEXT)
  phpVersion!: string | null;

  usesApache!: boolean;

  @ApiProperty(TEXTS)
  databases!: string[];

  @ApiProperty(TEXTS)
  databaseUsers!: string[];

  @ApiProperty({ type: [PlannedMailView] })
  mail!: PlannedMailView[];

  @ApiProperty(TEXTS)
  zones!: string[];

  @ApiProperty({ type: 'integer' })
  cronJobs!: number;

  hasCertificate!: boolean;
}

export class AccountImportPlanView {
  account!: string;
  isNewAccount!: boolean;

  @ApiProperty({ type: [PlannedSiteView] })
  sites!: PlannedSiteView[];

  /** The existing sites whose files and databases starting the import replaces. Their previous data is kept as copies. */
  @ApiProperty(TEXTS)
  replacedSites!: string[];

  /** Whether the sites already have the data of a newer source. */
  isOlderSource!: boolean;

  /** The first domain of each document root that gets no site. */
  @ApiProperty(TEXTS)
  skippedDomains!: string[];

  /** All databases of the account. */
  @ApiProperty(TEXTS)
  databases!: string[];

  /** Why the import cannot start. */
  @ApiProperty(TEXTS)
  obstacles!: string[];

  /** What will not work as it did, unless somebody acts. */
  @ApiProperty(TEXTS)
  warnings!: string[];
}

export class AccountImportStepView {
  title!: string;

  @ApiProperty({ enum: IMPORT_STEP_STATES })
  state!: (typeof IMPORT_STEP_STATES)[number];

  /** What the step is waiting for. */
  detail!: string;

  @ApiProperty(OPTIONAL_TEXT)
  operationId!: string | null;
}

const TASK_KINDS = ['compare', 'login', 'zones', 'mx-records', 'cron-jobs', 'other'] as const;

export class ImportTaskView {
  @ApiProperty({ enum: TASK_KINDS, enumName: 'ImportTaskKind' })
  kind!: (typeof TASK_KINDS)[number];

  text!: string;

  /** The command line that does the task. */
  command!: string | null;
}

export class AccountImportFailureView {
  message!: string;

  @ApiProperty(OPTIONAL_TEXT)
  hint!: string | null;

  @RemedyProperty()
  remedy?: Remedy;
}

export class FormerServerView {
  host!: string;

  @ApiProperty({ type: 'integer' })
  port!: number;

  user!: string;
  login!: string;

  /** The fingerprint of the server's SSH key, once it has been read. */
  @ApiProperty(OPTIONAL_TEXT)
  hostKey!: string | null;
}

export class AccountImportSummaryView extends ObjectView {
  /** The name of the backup, or `USER@HOST`. */
  @ApiProperty({ example: 'cpmove-acme.tar.gz' })
  name!: string;

  /** After `reading`, an import is `planned`, and changes nothing until it is started. */
  @ApiProperty({ enum: IMPORT_STATES })
  state!: ImportState;

  /** The node that reads the source. */
  node!: string;

  /** The account of the latest run. */
  @ApiProperty(OPTIONAL_TEXT)
  account!: string | null;

  /** For an archive that has been read, its size in bytes and the time of its last change, with a space between. */
  @ApiProperty(OPTIONAL_TEXT)
  sourceVersion!: string | null;

  /** Null for a backup. */
  @ApiProperty({ type: FormerServerView, nullable: true })
  server!: FormerServerView | null;

  @ApiProperty({ type: AccountImportFailureView, nullable: true })
  failure!: AccountImportFailureView | null;
}

export class AccountImportView extends AccountImportSummaryView {
  choices!: AccountImportChoices;

  /** Null until the source has been read. */
  @ApiProperty({ type: AccountImportPlanView, nullable: true })
  plan!: AccountImportPlanView | null;

  @ApiProperty({ type: [AccountImportStepView] })
  steps!: AccountImportStepView[];

  /** What you or the owner must still do. Empty until the import has succeeded. */
  @ApiProperty(TEXTS)
  tasks!: string[];

  /** The same tasks in parts, for a client that offers its own way to do them. */
  @ApiProperty({ type: [ImportTaskView] })
  taskDetails!: ImportTaskView[];

  /** What the import has changed, withheld or kept. */
  @ApiProperty(TEXTS)
  notes!: string[];
}

export class NodeBackupsView {
  node!: string;

  /** The node's import directory. */
  directory!: string;

  @ApiProperty({ type: [ImportSourceView] })
  sources!: ImportSourceView[];
}

export class AccountBackupsView {
  /** The nodes that have answered. */
  @ApiProperty({ type: [NodeBackupsView] })
  nodes!: NodeBackupsView[];
}
