import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { hasApplied, type MachineReport } from '#libs/contracts';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { LaggingNodes } from '../../fleet/observations/watch/lagging-nodes.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { markPhpRestarted, markProcessesEnded } from '../../sites/model/cache-times.js';
import { FormerObjects } from '../former-objects.js';
import { takeBackRevival } from './former-databases.js';
import { writeSettings } from './former-settings.js';
import { chooseHold, type StepOutcome } from './restore-course.js';
import { type RestoreProgress, saveRestore, type SiteRestore } from './site-restore.js';

/** How long the app servers may take to stop the site, and to serve it again. */
const PATIENCE_MS = 180_000;
type HoldStep = 'hold' | 'release';
const SILENT = 'it does not answer, and must be put into maintenance if it is off';

/** Stops a site on all app servers for its restore, and serves it again. The caller holds the lock `hosting`. */
@Injectable()
export class SiteHolds {
  constructor(
    private readonly publisher: MachineStatePublisher,
    private readonly reports: Reports,
    private readonly formerObjects: FormerObjects,
    private readonly lagging: LaggingNodes,
    private readonly clock: Clock,
  ) {}

  /**
   * Stops the site or serves it again. The restored settings reach a node in the same document that ends the stop, so
   * no node serves the restored files with the former settings.
   */
  async begin(tx: EntityManager, restore: SiteRestore, step: HoldStep): Promise<void> {
    const { operationId, siteId, terms, progress } = restore;
    const now = this.clock.now();
    const hold = step === 'hold' ? chooseHold(terms) : null;
    const notes = [...progress.notes, ...(step === 'release' ? await this.writeConfiguration(tx, restore, now) : [])];
    await saveRestore(tx, { ...restore, hold, progress: { ...progress, notes, begunAt: now.toISOString() } });
    await (step === 'hold' ? markProcessesEnded : markPhpRestarted)(tx, [siteId]);
    await this.publisher.publish(tx, operationId);
  }

  /**
   * Writes the restored settings, mail addresses and zones after a success, and removes the added databases after a
   * failure. Returns notes for the user.
   */
  private async writeConfiguration(tx: EntityManager, restore: SiteRestore, now: Date): Promise<string[]> {
    const { siteId, terms, progress } = restore;
    if (progress.isCommitted !== true) {
      if (terms.revival !== undefined) await takeBackRevival(tx, siteId, terms.revival);
      return [];
    }
    if (terms.settings !== null) await writeSettings(tx, siteId, terms.settings, now);
    return terms.objects === undefined ? [] : this.formerObjects.restoreDeferred(tx, terms.objects);
  }

  /**
   * Returns the revision of its document that each node must apply for this step, or null while a rolling change keeps
   * that document from a node.
   */
  async readAwaited(tx: EntityManager, { operationId }: SiteRestore): Promise<RestoreProgress['awaited'] | null> {
    if (await this.publisher.holdsBack(tx, operationId)) return null;
    const rows = await rowsOf<{ id: string; revision: number }>(
      tx,
      `SELECT machine_id AS id, max(state_revision) AS revision FROM command
       WHERE operation_id = $1 AND state_revision IS NOT NULL GROUP BY 1`,
      [operationId],
    );
    return Object.fromEntries(rows.map(({ id, revision }) => [id, revision]));
  }

  /** Returns the outcome of the step, or null while app servers are still stopping or starting the site. */
  async readOutcome(
    tx: EntityManager,
    { operationId, siteId, progress }: SiteRestore,
    step: HoldStep,
  ): Promise<(StepOutcome & { warnings?: string[] }) | null> {
    const { awaited, begunAt = '' } = progress;
    const servers = (await this.reports.readAll()).filter(({ roles }) => roles.includes('app-server'));
    // An agent that sends no reports may only hang, while its node still runs the site. So the restore waits for that
    // node, unless it is in maintenance or the directors find it down.
    const hasSilent = servers.some(({ report }) => report === null);
    const lagging = hasSilent ? await this.lagging.list(tx, operationId) : [];
    const behind = servers.flatMap(({ id, name, report }) => {
      if (report === null) return lagging.some((node) => node.name === name) ? `${name}: ${SILENT}` : [];
      const obstacle = findObstacle(report, awaited === undefined ? Infinity : (awaited[id] ?? 0), siteId);
      return obstacle === null ? [] : `${name}: ${obstacle.replace(/\.$/, '')}`;
    });
    if (behind.length === 0) return { result: {}, warnings: step === 'hold' ? describeSilent(servers) : [] };
    if (this.clock.now().getTime() - Date.parse(begunAt) < PATIENCE_MS) return null;
    const problem = step === 'hold' ? 'could not be stopped' : 'is not served again yet';
    return { error: `The site ${problem} on ${behind.join('; and on ')}.` };
  }
}

/** Returns why a node has not yet stopped or started the site as this revision demands, or null if it has. */
function findObstacle(report: MachineReport, revision: number, siteId: string): string | null {
  const { siteStates, failures } = report;
  if (siteStates !== undefined && siteStates.revision >= revision)
    return siteStates.exceptions.find(({ id }) => id === siteId)?.message ?? null;
  // An agent of release 0.4 does not say which of its failures keep it from stopping a site.
  if (hasApplied(report, revision, { part: 'sites', concern: siteId })) return null;
  const failure = failures.find(({ part, concerns }) => part === 'sites' && concerns?.includes(siteId) !== false);
  return (failure ?? failures[0])?.message ?? 'it has not applied its configuration';
}

const describeSilent = (servers: readonly ReportingNode[]): string[] =>
  servers
    .filter(({ report }) => report === null)
    .map(
      ({ name }) => `${name} does not answer. It ends the site's processes and gets its settings when it reconnects.`,
    );
