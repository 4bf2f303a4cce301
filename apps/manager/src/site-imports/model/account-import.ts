import { Column, Entity } from 'typeorm';
import type { AccountSurvey, CommandPayload, ImportPart } from '#libs/contracts';
import type { Remedy } from '#libs/errors';
import type { OperationActor } from '../../platform/actor/actor.js';
import { VersionedEntity } from '../../platform/database/versioned.entity.js';

export const IMPORT_STATES = ['reading', 'planned', 'running', 'succeeded', 'failed', 'cancelled'] as const;
export type ImportState = (typeof IMPORT_STATES)[number];

export type ServerSource = Pick<CommandPayload<'account.fetch'>, 'host' | 'port' | 'login' | 'user'> & {
  /** The encrypted password or key. */
  readonly credential: string;
};

/** What the admin wants done differently for the site that has this domain. */
export interface Correction {
  readonly domain: string;
  readonly isSkipped?: boolean;
  readonly name?: string;
  readonly root?: string;
  readonly paths?: readonly string[];
  readonly phpVersion?: string;
  readonly usesApache?: boolean;
  readonly databases?: readonly string[];
}

export interface ImportChoices {
  readonly account?: string;
  readonly plan?: string;
  readonly store?: string;
  readonly virtualIp?: string;
  readonly databaseService?: string;
  readonly corrections?: readonly Correction[];
}

export interface PlannedDatabase {
  readonly name: string;
  readonly bytes: number;
  readonly quotaMegabytes: number;
}

export interface PlannedSite extends Omit<
  CommandPayload<'account.copy-files'>,
  'importId' | 'site' | 'store' | 'homes'
> {
  readonly name: string;
  /** False if an earlier import has created the site. */
  readonly isNew: boolean;
  readonly domains: string[];
  readonly applications: string[];
  readonly formerPhpVersion: string | null;
  /** Null for the newest. */
  readonly phpVersion: string | null;
  readonly bytes: number;
  readonly quotaMegabytes: number;
  readonly databases: PlannedDatabase[];
  readonly databaseUsers: { readonly name: string; readonly databases: string[] }[];
  readonly mail: AccountSurvey['mail'];
  readonly zones: string[];
  /** Positions in the survey's list. */
  readonly cronJobs: number[];
  readonly hasCertificate: boolean;
}

export interface ImportPlan {
  readonly account: string;
  readonly isNewAccount: boolean;
  readonly databaseServiceId: string | null;
  readonly sites: readonly PlannedSite[];
  /** Whether the sites already have the data of a newer source. */
  readonly isOlderSource: boolean;
  /** Why the import cannot start. */
  readonly obstacles: readonly string[];
  /** What will not work as it did, unless somebody acts. */
  readonly warnings: readonly string[];
}

export type StepGoal =
  | { readonly kind: 'read' | 'create' | 'check' }
  | { readonly kind: 'send'; readonly part: ImportPart; readonly site: string }
  | { readonly kind: 'copy' | 'settings' | 'databases' | 'publish' | 'mail'; readonly site: string };

export interface ImportStep {
  readonly goal: StepGoal;
  readonly title: string;
  readonly isDone?: boolean;
  /** The operation that does the work, once it has been started. */
  readonly operationId?: string;
  /** Since when the step cannot go on, and why. */
  readonly waiting?: { readonly since: string; readonly reason: string };
  /** What the owner has to do as a result of this step. */
  readonly tasks?: readonly string[];
  readonly loginTask?: { readonly text: string; readonly command: string };
  /** What the step has changed or kept, for information. */
  readonly notes?: readonly string[];
}

export interface ImportDetails {
  readonly source: { readonly backup: string } | { readonly server: ServerSource };
  /** The node that reads the source. */
  readonly node: { readonly id: string; readonly name: string };
  /** The other nodes that have got a part of the account. */
  readonly receiverIds: readonly string[];
  readonly token: string;
  readonly startedBy: OperationActor;
  readonly choices: ImportChoices;
  readonly reading: ImportStep;
  readonly survey: AccountSurvey | null;
  /** The latest run. Its plan was fixed when it was started. */
  readonly run: {
    readonly plan: ImportPlan;
    readonly choices: ImportChoices;
    /** The version of the source that it imports. */
    readonly version: string;
    readonly steps: readonly ImportStep[];
  } | null;
  readonly failure: { readonly message: string; readonly hint: string | null; readonly remedy?: Remedy } | null;
}

/** The import of a whole account from one source (ADR 0060). */
@Entity('account_import')
export class AccountImportEntity extends VersionedEntity {
  /** Identifies the source: the name of a backup, or `USER@HOST`. */
  @Column('text')
  name!: string;

  @Column('text')
  state!: ImportState;

  @Column('jsonb')
  details!: ImportDetails;
}
