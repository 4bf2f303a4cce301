import { isDeepStrictEqual } from 'node:util';
import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { nounOf, SITE_SETTING_LIST, type SiteSettingName } from '#libs/kinds';
import { foldCase } from '#libs/sites';
import { readAccountOfSite } from '../../accounts/model/account.js';
import { findPlanExcess } from '../../accounts/model/plan-excess.js';
import type { Reports } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { newId } from '../../platform/common/new-id.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { snakeCase } from '../../platform/database/snake-case-naming.js';
import { assertNoSharedSettings, assertNotStoppedByOperator } from '../../sites/core/granted-change.js';
import { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import type { FormerObject } from '../../sites/objects/site-objects.js';
import { assertServable } from '../../sites/php/php-spec.js';
import { type ProtectedDirectory, toServedDirectory } from '../../sites/request-rules/request-rules.js';
import { mergeRequestSettings } from '../../sites/request-rules/request-settings.js';
import { findRevisionAt, readFormerObjects } from '../former-objects.js';

/** The settings that decide how a site's files are served, and that any owner may change. */
const SETTINGS: readonly (readonly [name: SettingName, about: { readonly noun: string }])[] = [
  ...SITE_SETTING_LIST.filter(([, { isForNodes, isForOperators }]) => isForNodes && !isForOperators),
  ['hasShortTags', { noun: "PHP's short tags" }],
];
type SettingName = SiteSettingName | 'hasShortTags';
type Columns = Pick<SiteEntity, SettingName | 'phpSettings' | 'requestSettings'>;

const KINDS = ['cron-job', 'redirect', 'protected-directory'] as const;
type SettingObject = FormerObject & { readonly kind: (typeof KINDS)[number] };

export interface SettingsChanges {
  readonly columns: Partial<Columns>;
  /** Each replaces the object of its kind and name, if there is one. */
  readonly written: readonly SettingObject[];
  readonly removed: readonly Pick<SettingObject, 'kind' | 'name'>[];
}

export interface SettingsPlan {
  /** Null if nothing differs. */
  readonly changes: SettingsChanges | null;
  /** Lines for the user: one for each setting that is restored, and for each that differs but is skipped. */
  readonly lines: readonly string[];
}

interface Comparison {
  readonly tx: EntityManager;
  readonly reports: Reports;
  readonly actor: Actor;
  readonly site: SiteEntity;
  /** An undo restores protected directories exactly as they were. Any other restore keeps the present passwords. */
  readonly isUndo: boolean;
}

const TOO_OLD =
  'Skip the settings and cron jobs: the oldest revision that is kept is newer than the backup. Check the document root.';

/** Compares a site with the revision that was current at `at`, and returns what the actor may bring back. */
export async function planSettings(comparison: Comparison, at: string): Promise<SettingsPlan> {
  const { tx, actor, site } = comparison;
  const revision = await findRevisionAt(tx, at);
  const [row] = await rowsOf<{ body: Record<string, unknown> }>(
    tx,
    `SELECT body FROM configuration_object WHERE type = 'site' AND id = $1
       AND from_revision <= $2 AND (to_revision IS NULL OR to_revision > $2)`,
    [site.id, revision],
  );
  if (revision === null || row === undefined) return { changes: null, lines: [TOO_OLD] };
  const lines: string[] = [];
  const columns = await compareColumns(comparison, row.body, lines);
  const former = await readFormerObjects<SettingObject>(tx, site.id, revision, KINDS);
  const { written, removed } = await compareObjects(comparison, former, lines);
  if (Object.keys(columns).length + written.length + removed.length === 0) return { changes: null, lines };
  assertNotStoppedByOperator(actor, site, 'restore its settings');
  return { changes: { columns, written, removed }, lines };
}

function show(value: unknown): string {
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  return value === undefined ? 'default' : JSON.stringify(value);
}

async function compareColumns(
  comparison: Comparison,
  body: Record<string, unknown>,
  lines: string[],
): Promise<Partial<Columns>> {
  const { reports, actor, site } = comparison;
  const changed: Record<string, unknown> = {};
  for (const [name, { noun }] of SETTINGS) {
    // A revision of an earlier release lacks the later settings.
    const [present, former] = [site[name], body[snakeCase(name)]];
    if (former === undefined || isDeepStrictEqual(former, present)) continue;
    changed[name] = former;
    const describe = (value: unknown): string => (name === 'documentRoot' ? `html/${String(value)}` : show(value));
    lines.push(`Restore ${noun}: ${describe(former)} instead of ${describe(present)}`);
  }
  await assertServable(reports, site, changed, '');

  /** `check` throws if a former value is no longer possible or allowed. The present value then stays. */
  const compareGroup = async (
    name: 'phpSettings' | 'requestSettings',
    formerGroup: unknown,
    noun: string,
    check: (one: object) => unknown,
  ): Promise<void> => {
    const present: Record<string, unknown> = { ...site[name] };
    const former = (formerGroup ?? present) as Record<string, unknown>;
    const merged = { ...present };
    for (const key of Object.keys({ ...present, ...former })) {
      if (isDeepStrictEqual(present[key], former[key])) continue;
      try {
        await check({ [key]: former[key] ?? null });
        merged[key] = former[key];
        changed[name] = merged;
        lines.push(`Restore the ${noun} ${key}: ${show(former[key])} instead of ${show(present[key])}`);
      } catch (error) {
        if (!(error instanceof DomainError)) throw error;
        lines.push(`Skip the ${noun} ${key}: ${error.forOwner ?? error.message}`);
      }
    }
  };
  await compareGroup('phpSettings', body['php_settings'], 'PHP setting', (phpSettings) => {
    assertNoSharedSettings(actor, site, { phpSettings });
    return assertServable(reports, site, { phpSettings }, '');
  });
  await compareGroup('requestSettings', body['request_settings'], 'request setting', (written) =>
    mergeRequestSettings(site.requestSettings, written, site.domains, ''),
  );
  return changed;
}

const labelOf = ({ kind, name }: SettingObject): string => `the ${nounOf(kind)} ${name}`;
const isSameObject = (one: FormerObject, other: FormerObject): boolean =>
  one.kind === other.kind && one.name === other.name;
const pathOf = ({ spec }: FormerObject): string => foldCase(toServedDirectory(spec as ProtectedDirectory['spec']).path);

async function compareObjects(
  { tx, site, isUndo }: Comparison,
  former: readonly SettingObject[],
  lines: string[],
): Promise<Pick<SettingsChanges, 'written' | 'removed'>> {
  const all = await tx.findBy(SiteObjectEntity, { siteId: site.id });
  const present = all.filter((one): one is SiteObjectEntity & SettingObject => KINDS.some((kind) => kind === one.kind));
  // Directories that are protected now stay as they are, so that a restore neither makes one public nor brings back an
  // old password.
  const isKept = ({ kind }: SettingObject): boolean => kind === 'protected-directory' && !isUndo;
  const protectedPaths = new Set(present.filter(isKept).map(pathOf));
  const removed = present.filter((one) => !isKept(one) && !former.some((other) => isSameObject(one, other)));
  lines.push(...removed.map((one) => `Remove ${labelOf(one)}`));
  const account = await readAccountOfSite(tx, site.id);
  let addedJobs = -removed.filter(({ kind }) => kind === 'cron-job').length;
  const written: SettingObject[] = [];
  for (const one of former) {
    const twin = present.find((other) => isSameObject(one, other));
    if (isDeepStrictEqual(twin?.spec, one.spec) || (isKept(one) && protectedPaths.has(pathOf(one)))) continue;
    if (one.kind === 'cron-job' && twin === undefined && account !== null) {
      const excess = await findPlanExcess(tx, account, { cronJobs: addedJobs + 1 });
      if (excess.length > 0) {
        lines.push(`Skip ${labelOf(one)}: ${excess.join(' ')}`);
        continue;
      }
      addedJobs += 1;
    }
    const name =
      twin !== undefined && isKept(one) ? `${one.name.slice(0, 40)}-${twin.id.slice(-6).toLowerCase()}` : one.name;
    written.push({ ...one, name });
    lines.push(`Restore ${labelOf(one)}`);
  }
  return { written, removed: removed.map(({ kind, name }) => ({ kind, name })) };
}

/**
 * Writes the planned changes without further checks. The restored files are in place by then, and need these settings.
 */
export async function writeSettings(
  tx: EntityManager,
  siteId: string,
  changes: SettingsChanges,
  now: Date,
): Promise<void> {
  const site = await tx.findOneByOrFail(SiteEntity, { id: siteId });
  await tx.save(Object.assign(site, changes.columns));
  for (const { kind, name } of changes.removed) await tx.delete(SiteObjectEntity, { siteId, kind, name });
  for (const { kind, name, tags, spec } of changes.written) {
    const present = await tx.findOneBy(SiteObjectEntity, { siteId, kind, name });
    const row = present ?? tx.create(SiteObjectEntity, { id: newId(now), siteId, kind, name, runtime: {} });
    await tx.save(Object.assign(row, { tags, spec }));
  }
}
