import { type BackupPartStatus, describeDamage, type VerificationRequest } from '#libs/contracts';
import { errorOutputOf, resticFaultOf } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { oneLine } from '../../shared/one-line.js';
import { HOUR_MS, withTimeLimit } from '../../shared/time-limit.js';
import type { Snapshot } from '../snapshots.js';
import { SHARES } from './check-repository.js';
import type { DamageRepair } from './damage-repair.js';
import { type BackupPart, type SavedPart, selectSites } from './site-rotation.js';
import type { VerificationRecords } from './verification-records.js';

const DAY_MS = 24 * HOUR_MS;
/** No further site is begun after this time. */
const BUDGET_MS = 2 * HOUR_MS;
const SITE_MS = 8 * HOUR_MS;
/** The alarm about repaired damage lasts over a weekend, because the disk that lost the data is still in use. */
const REPAIRED_SHOWN_MS = 3 * DAY_MS;

/** What a verification needs from the backups of a store or a database service. */
export interface VerifiedSubject {
  readonly id: string;
  readonly records: VerificationRecords;
  readonly repair: DamageRepair;
  readonly clock: Clock;
  readonly prepare: () => Promise<void>;
  /** Throws if this node has stopped serving the subject. */
  readonly assertServed: () => void;
  readonly listParts: () => Promise<BackupPart[]>;
  readonly testRestore: (site: readonly SavedPart[], signal: AbortSignal) => Promise<void>;
  readonly backUp: () => Promise<void>;
  readonly discard: (snapshots: readonly Snapshot[]) => Promise<void>;
}

export type AskedVerification = Omit<VerificationRequest, 'subjects'> & { readonly onProgress: (line: string) => void };

/** Reads a share of a repository back, repairs any damage, and restores the sites that are due into a scratch place. */
export class VerificationRun {
  private readonly begunAtMs: number;
  private readonly failures: string[] = [];
  private hasReadAll = false;

  /** `asked` is null for a scheduled verification. */
  constructor(
    private readonly subject: VerifiedSubject,
    private readonly asked: AskedVerification | null,
  ) {
    this.begunAtMs = subject.clock.now().getTime();
  }

  /** Records the outcome, and returns what has failed. */
  async run(): Promise<string[]> {
    const { id, records, repair } = this.subject;
    let failure: string | null = null;
    if (this.asked === null) await records.update(id, { begunAt: new Date(this.begunAtMs).toISOString() });
    try {
      await this.subject.prepare();
      await this.readBack(this.asked?.readsAll === true);
      await this.restoreSites();
      await this.settleDamage();
    } catch (error) {
      failure = oneLine(errorOutputOf(error), 500);
      this.failures.unshift(failure);
    }
    await records.update(id, { failure });
    await records.publish(id);
    if (repair.damage !== null) {
      const { message, hint } = describeDamage(repair.damage);
      if (repair.damage.state === 'repaired') this.asked?.onProgress(`${message} ${hint}`);
      else this.failures.unshift(failure === null ? `${message} ${hint}` : message);
    }
    return this.failures;
  }

  private async readBack(readsAll: boolean): Promise<void> {
    const { id, records, repair, clock, backUp } = this.subject;
    // The first share depends on the date, so that frequent failovers do not read the same one again and again.
    const share = ((records.get(id).share ?? Math.floor(this.begunAtMs / DAY_MS)) % SHARES) + 1;
    await repair.readBack(readsAll ? 'all' : share);
    this.hasReadAll ||= readsAll;
    await records.update(id, { share, checkedAt: clock.now().toISOString() });
    this.asked?.onProgress(`Read back ${readsAll ? 'all' : `part ${share} of ${SHARES}`} of the repository.`);
    if (repair.damage?.state === 'isolated') await backUp();
  }

  private async restoreSites(): Promise<void> {
    const { id, records, clock, listParts } = this.subject;
    const sites = selectSites(await listParts(), records.get(id).parts, this.asked ?? { dueAt: clock.now() });
    const untilMs = clock.monotonicMs() + BUDGET_MS;
    this.failures.length = 0;
    if (sites.length === 0) this.asked?.onProgress('There is no backup to restore yet.');
    for (const [index, site] of sites.entries()) {
      if (clock.monotonicMs() > untilMs)
        return this.asked?.onProgress(`${sites.length - index} sites are left for the next verification.`);
      if ((await this.restoreSite(site)) === 'damaged' && !this.hasReadAll) {
        await this.readBack(true);
        return this.restoreSites();
      }
    }
  }

  private async restoreSite(site: readonly SavedPart[]): Promise<'verified' | 'failed' | 'damaged'> {
    const { id, records, clock, assertServed, testRestore } = this.subject;
    const names = site.map(({ name }) => name).join(', ');
    const record = (change: Partial<BackupPartStatus>): Promise<void> =>
      records.updateParts(
        id,
        site.map(({ key }) => ({ key, ...change })),
      );
    assertServed();
    // Record the attempt first, so that a site whose restore brings the node down goes to the end of the queue.
    await record({ attemptedAt: clock.now().toISOString() });
    try {
      await withTimeLimit(clock, SITE_MS, 'The test restore', (signal) => testRestore(site, signal));
    } catch (error) {
      const fault = resticFaultOf(error);
      if (fault === 'unreachable' || fault === 'no-session') throw error;
      const failure = oneLine(errorOutputOf(error), 300);
      await record({ failure });
      this.failures.push(`The backup of ${names} is not verified: ${failure}`);
      return fault === 'damaged' ? 'damaged' : 'failed';
    }
    await record({ verifiedAt: clock.now().toISOString(), failure: null });
    this.asked?.onProgress(`Restored and compared ${names}.`);
    return 'verified';
  }

  private async settleDamage(): Promise<void> {
    const { repair, listParts, discard } = this.subject;
    const damaged = await repair.assess();
    if (damaged.length > 0 && this.asked?.discardsDamaged === true) {
      const [lastResort] = (await listParts()).filter(({ snapshot }) => damaged.some(({ id }) => id === snapshot?.id));
      if (lastResort !== undefined)
        throw new Error(`Nothing was discarded, because ${lastResort.name} has no newer backup than a damaged one.`);
      await discard(damaged);
      this.asked.onProgress(`Removed the damaged snapshots of ${repair.damage?.lostBackups}.`);
      await repair.assess();
    }
    await repair.dismiss(this.begunAtMs - (this.asked === null ? REPAIRED_SHOWN_MS : 0));
  }
}
