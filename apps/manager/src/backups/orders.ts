import type { MachinePlanView } from '../changes/change.dto.js';
import type { ChangeResult } from '../changes/changes.service.js';
import type { SiteEntity } from '../sites/model/site.entity.js';
import type { ObjectRestore } from './former-objects.js';
import { PAGES_PATH, type RunKind } from './grant-limits.js';
import { type FileTerms, isPartial, nameParts } from './restore-terms.js';
import type { Holder } from './site-holders.js';

/** A backup or a restore of one site that a user has asked for. */
export interface Order {
  readonly type: 'backup.create' | 'backup.restore';
  readonly title: string;
  readonly site: SiteEntity;
  readonly holders: readonly Holder[];
  readonly backup: string;
  readonly dryRun: boolean;
  readonly terms?: FileTerms;
  readonly discardsDamaged?: boolean;
  readonly objects?: ObjectRestore | undefined;
  /** The time whose settings belong to the files. Undefined if the settings stay. */
  readonly settingsAt?: string | undefined;
  /** The time whose databases return even if they were removed since. Undefined if the request names the databases. */
  readonly databasesAt?: string | undefined;
  /** One line for each part of the site that the backup does not have. */
  readonly skipped?: readonly SkippedPart[];
  readonly isUndo?: boolean;
  /** Whether a grant's daily limit does not apply. */
  readonly isFree?: boolean;
}

/** An order that has been checked in the transaction of its change. */
export interface PreparedOrder {
  /** What the manager does itself, or skips. */
  readonly lines: readonly string[];
  /** Those of the lines that are true even if the nodes fail. */
  readonly logged: readonly string[];
  readonly start: (operationId: string) => Promise<void>;
}

/** `preview` says what each node does. */
export type Sent = ChangeResult<SiteEntity> & { readonly preview: MachinePlanView[] };

export function classify({ terms, holders }: Order): RunKind {
  if (terms === undefined) return 'backup';
  if (terms.paths?.includes(PAGES_PATH)) return 'restore';
  return isPartial(terms) && holders.every(({ databases }) => databases.length === 0) ? 'partial-restore' : 'restore';
}

export const describeWork = ({ type, terms }: Order, holder: Holder): string =>
  `${type === 'backup.create' ? 'Back up' : 'Restore'} ${nameParts(holder, terms).join(' and ')}`;

/** `lines` say what the manager does itself. */
export function describePlan(order: Order, lines: readonly string[]): MachinePlanView[] {
  const reason = `the backup ${order.backup} was requested`;
  const ofNodes = order.holders.map((holder) => ({
    machineId: holder.node.id,
    name: holder.node.name,
    steps: [{ command: describeWork(order, holder), reason }],
  }));
  if (lines.length === 0) return ofNodes;
  return [...ofNodes, { machineId: '', name: 'manager', steps: lines.map((command) => ({ command, reason })) }];
}

export interface SkippedPart {
  /** Null for the files. */
  readonly database: string | null;
  readonly line: string;
}
