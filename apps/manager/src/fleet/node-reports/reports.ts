import { Injectable } from '@nestjs/common';
import { type MachineReport, type ServedSite, SERVED_SITES_PATH } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { isFresh, staleReason } from '../observations/freshness.js';
import { ObservationStore } from '../observations/observation-store.js';
import type { Machine } from '../machines/machine.js';
import { MachineRepository } from '../machines/machine.repository.js';
import type { SharedList } from '../stored-documents/shared-list.js';
import { StoredDocuments } from '../stored-documents/stored-documents.js';
import { Clock } from '../../platform/config/clock.js';
import { explainUnsupportedAgent } from '../machines/unsupported-agents.js';
import { isSeenDown } from './down-nodes.js';

/** A node of the cluster with its current report. */
export interface ReportingNode {
  readonly id: string;
  readonly name: string;
  readonly roles: readonly MachineRole[];
  /** Null if the node has no recent report, or its agent is too old to carry out any command. */
  readonly report: MachineReport | null;
  /** Why there is no report; empty when there is one. */
  readonly silence: string;
  /** True if it has no report, and the other nodes see that it is down. Otherwise it may still serve. */
  readonly isDown?: boolean;
  /** The sites that the report is about, including the omitted ones. Absent if the report names no known list. */
  readonly siteIds?: ReadonlySet<string>;
}

/** Reads the current reports of all nodes at once, for use with a whole list. */
@Injectable()
export class Reports {
  private readonly siteIds = new WeakMap<SharedList, ReadonlySet<string>>();

  constructor(
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
    private readonly documents: StoredDocuments,
    private readonly clock: Clock,
  ) {}

  async readAll(): Promise<ReportingNode[]> {
    return this.addSiteIds(this.readFor(await this.machines.list()));
  }

  /** Looks up which sites each node has omitted from its report. */
  async addSiteIds(nodes: readonly ReportingNode[]): Promise<ReportingNode[]> {
    const found: ReportingNode[] = [];
    for (const node of nodes) {
      const hash = node.report?.sitesHash;
      const [list] = hash === undefined ? [] : (await this.documents.findLists({ [SERVED_SITES_PATH]: hash })).values();
      found.push(list === undefined ? node : { ...node, siteIds: this.indexSites(list) });
    }
    return found;
  }

  private indexSites(list: SharedList): ReadonlySet<string> {
    const ids = this.siteIds.get(list) ?? new Set((list.entries as readonly ServedSite[]).map(({ id }) => id));
    this.siteIds.set(list, ids);
    return ids;
  }

  /** Like `readAll` without `siteIds`, for a caller that has already read the list of nodes. */
  readFor(machines: readonly Machine[]): ReportingNode[] {
    const now = this.clock.now();
    const members = machines.filter(({ state }) => state === 'member' || state === 'quarantined');
    const fresh = members
      .map(({ id }) => this.store.getLatest(id))
      .flatMap((seen) => (isFresh(seen, now) ? seen.report : []));
    return members.map((machine) => {
      const { id, name, roles } = machine;
      const seen = this.store.getLatest(id);
      if (!isFresh(seen, now))
        return {
          id,
          name,
          roles,
          report: null,
          silence: staleReason(name, seen, now),
          isDown: isSeenDown(machine, fresh),
        };
      const unsupported = explainUnsupportedAgent(name, seen.report.agentVersion);
      return { id, name, roles, report: unsupported === null ? seen.report : null, silence: unsupported ?? '' };
    });
  }
}

/** Whether nobody knows if the node serves its clients. */
export const isUncertain = ({ report, isDown }: ReportingNode): boolean => report === null && isDown !== true;

/** Judges whatever runs on a node without a report. */
export const judgeSilence = ({ isDown, silence }: ReportingNode): { state: 'down' | 'unknown'; reason: string } => ({
  state: isDown === true ? 'down' : 'unknown',
  reason: silence,
});

/** Returns the node that sends no reports although another of these nodes says that it holds the writer role. */
export function findSilentHolder(nodes: readonly ReportingNode[], roleId: string): ReportingNode | undefined {
  const holderIds = nodes.map(({ report }) => report?.writerRoles?.find(({ id }) => id === roleId)?.holderId);
  return nodes.find(({ id, report }) => report === null && holderIds.includes(id));
}
