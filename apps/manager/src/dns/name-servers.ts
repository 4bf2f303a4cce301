import { Injectable } from '@nestjs/common';
import { SERVED_ZONES_PATH, type ServedZone } from '#libs/contracts';
import type { SharedList } from '../fleet/stored-documents/shared-list.js';
import { StoredDocuments } from '../fleet/stored-documents/stored-documents.js';
import { combineConditions, type ServerCondition } from '../fleet/node-reports/combine-conditions.js';
import { judgeSilence, type ReportingNode, Reports } from '../fleet/node-reports/reports.js';

/** A node with the role `dns`, and the zones that its name server was last given, by id. */
export interface NameServer extends ReportingNode {
  readonly zones: ReadonlyMap<string, ServedZone>;
}

/** Reads what the name servers report. */
@Injectable()
export class NameServers {
  private readonly indexes = new WeakMap<SharedList, ReadonlyMap<string, ServedZone>>();

  constructor(
    private readonly reports: Reports,
    private readonly documents: StoredDocuments,
  ) {}

  async read(): Promise<NameServer[]> {
    const servers: NameServer[] = [];
    for (const node of (await this.reports.readAll()).filter(({ roles }) => roles.includes('dns'))) {
      const hash = node.report?.nameServer?.zonesHash;
      const [list] = hash === undefined ? [] : (await this.documents.findLists({ [SERVED_ZONES_PATH]: hash })).values();
      servers.push({ ...node, zones: list === undefined ? new Map() : this.indexZones(list) });
    }
    return servers;
  }

  private indexZones(list: SharedList): ReadonlyMap<string, ServedZone> {
    const index = this.indexes.get(list) ?? new Map((list.entries as ServedZone[]).map((zone) => [zone.id, zone]));
    this.indexes.set(list, index);
    return index;
  }
}

/** Only a fresh report can make a name server `up`. */
export function judgeNameServer(node: ReportingNode): ServerCondition {
  const { name, report } = node;
  if (report === null) return judgeSilence(node);
  const { isServing = false, fault = null } = report.nameServer ?? {};
  if (fault !== null) return { state: 'down', reason: `The name server on ${name} has a fault: ${fault}` };
  return isServing
    ? { state: 'up', reason: '' }
    : { state: 'unknown', reason: `The name server on ${name} has not answered yet.` };
}

/** Judges whether one name server has the zone with this serial. */
export function judgeZoneOn(server: NameServer, { id, serial }: Pick<ServedZone, 'id' | 'serial'>): ServerCondition {
  const condition = judgeNameServer(server);
  if (condition.state !== 'up') return condition;
  const failed = server.report?.nameServer?.failedZones.find((one) => one.id === id);
  if (failed !== undefined) return { state: 'down', reason: `${server.name} cannot load the zone: ${failed.message}` };
  const isCurrent = (server.zones.get(id)?.serial ?? -1) >= serial;
  return isCurrent ? condition : { state: 'unknown', reason: `${server.name} does not have the latest change yet.` };
}

export function judgeZone(servers: readonly NameServer[], zone: Pick<ServedZone, 'id' | 'serial'>): ServerCondition {
  if (servers.length === 0) return { state: 'down', reason: 'No node has the role dns.' };
  return combineConditions(
    servers.map((server) => judgeZoneOn(server, zone)),
    'Every name server has the zone.',
  );
}
