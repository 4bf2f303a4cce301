import { Injectable } from '@nestjs/common';
import { hasApplied, type MachineReport } from '#libs/contracts';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { hostNodeIdOf } from '../model/replica.js';
import type { StoreEntity } from '../model/store.entity.js';
import { copierBetween, isOutside } from './copier.js';
import type { Behind, MoveObservation } from './decide-move.js';
import type { SiteMove } from '../model/site-move.js';

/** The state that move decisions are based on. It is read once for all moves. */
export interface Scene {
  readonly machines: readonly ReportingNode[];
  readonly stores: readonly StoreEntity[];
  readonly sites: ReadonlyMap<string, SiteEntity>;
  readonly now: Date;
}

/** Collects what the nodes report about a move. */
@Injectable()
export class MoveObserver {
  constructor(private readonly reports: Reports) {}

  readReports(): Promise<ReportingNode[]> {
    return this.reports.readAll();
  }

  observe(move: SiteMove, { machines, stores, sites, now }: Scene): MoveObservation {
    const [from, to] = [move.fromStore, move.toStore].map((id) => stores.find((store) => store.id === id));
    const outside = isOutside(from, to);
    const copierId = outside ? move.copierId : hostNodeIdOf(from);
    const storeNodeIds = [hostNodeIdOf(from), hostNodeIdOf(to), copierId];
    const copier = machines.find(({ id }) => id === copierId);
    const copy = copier?.report?.copies?.find(({ id }) => id === move.id) ?? null;
    return {
      gone: goneBecause(sites.get(move.siteId)),
      successor: outside && copier === undefined && from && to ? (copierBetween(from, to, machines)?.id ?? null) : null,
      copy,
      copySeconds: copy === null ? 0 : (now.getTime() - Date.parse(copy.since)) / 1000,
      obstacle: machines.flatMap((machine) => obstacleAt(machine, move))[0] ?? null,
      behind: Object.entries(move.awaited).flatMap(([id, revision]): Behind[] => {
        const machine = machines.find((one) => one.id === id);
        // A node that only hosts a store has nothing to do when a site resumes.
        const isNeeded = move.phase !== 'resuming' || machine?.roles.includes('app-server') === true;
        if (machine === undefined || !isNeeded || hasDone(machine.report, revision, move.siteId)) return [];
        return [{ name: machine.name, isSilent: machine.report === null, isStoreNode: storeNodeIds.includes(id) }];
      }),
    };
  }
}

function goneBecause(site: SiteEntity | undefined): string | null {
  if (site === undefined) return 'The site was purged.';
  return site.state === 'archived' ? 'The site was deleted.' : null;
}

/**
 * Lists why this node prevents the site from being paused. An unreachable node is an obstacle because it may still be
 * writing. Every node that serves the site must also have the target store mounted.
 */
function obstacleAt({ name, roles, report, silence }: ReportingNode, { fromStore, toStore }: SiteMove): string[] {
  if (!roles.includes('app-server')) return [];
  if (report === null) return [silence];
  const [former, next] = [fromStore, toStore].map((id) => report.mounts?.find((mount) => mount.id === id));
  if (former?.state === 'hung' || former?.state === 'stale') return [`${name}: ${former.detail}`];
  if (former?.state !== 'mounted' || next?.state === 'mounted') return [];
  return [`${name} has not mounted the other store: ${next?.detail ?? 'it has not tried yet.'}`];
}

const hasDone = (report: MachineReport | null, revision: number, siteId: string): boolean =>
  report !== null &&
  hasApplied(report, revision, { part: 'sites', concern: siteId }) &&
  hasApplied(report, revision, { part: 'copies' });
