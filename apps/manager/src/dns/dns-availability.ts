import { Injectable } from '@nestjs/common';
import { DNS_PORT } from '#libs/contracts';
import type { ClientAvailabilityView } from '../fleet/availability/availability.dto.js';
import {
  findWorstSpare,
  findWorstState,
  isNew,
  judgePoolSpare,
  WORKING,
  type Working,
} from '../fleet/availability/availability.js';
import { type ReportingNode, Reports } from '../fleet/node-reports/reports.js';
import { Clock } from '../platform/config/clock.js';
import { type Entrance, Entrances } from '../sites/core/entrances.js';
import type { DnsServiceEntity } from './dns-service.entity.js';
import { judgeNameServer } from './name-servers.js';

@Injectable()
export class DnsAvailability {
  constructor(
    private readonly reports: Reports,
    private readonly entrances: Entrances,
    private readonly clock: Clock,
  ) {}

  async read(service: DnsServiceEntity): Promise<ClientAvailabilityView> {
    const nodes = await this.reports.readAll();
    const entrances = await this.entrances.read(service.spec.addresses, DNS_PORT, nodes);
    const servers = nodes.filter(({ roles }) => roles.includes('dns'));
    return judgeDnsAvailability(servers, [...entrances.values()], isNew(service, this.clock.now()));
  }
}

/** Resolvers try every address of a zone, so one name server at one address is enough. */
function judgeDnsAvailability(
  servers: readonly ReportingNode[],
  entrances: readonly Entrance[],
  isRecent: boolean,
): ClientAvailabilityView {
  const answering = servers.filter((node) => judgeNameServer(node).state === 'up');
  const open = entrances.filter(({ state }) => state === 'working');
  const isIndependent = open.filter(({ isDirect }) => isDirect).length > 1;
  const spare = findWorstSpare(
    judgePoolSpare(answering.length, servers.length, 'name server'),
    ...(isIndependent ? [] : open),
  );
  if (answering.length === 0) return { ...judgeUnserved(servers, isRecent), ...spare };
  const { state, reason } = open.length > 0 ? WORKING : findWorstState(WORKING, ...entrances);
  const failing = answering.find(({ report }) => report?.nameServer?.failedZones.length !== 0);
  if (state !== 'working' || failing === undefined) return { state, reason, ...spare };
  return { state: 'partial', reason: `The name server on ${failing.name} cannot load all zones.`, ...spare };
}

function judgeUnserved(servers: readonly ReportingNode[], isRecent: boolean): Working {
  const conditions = servers.map(judgeNameServer);
  const undecided = conditions.find(({ state }) => state === 'unknown');
  if (undecided === undefined) return { state: 'down', reason: conditions[0]?.reason ?? 'No node has the role dns.' };
  const isStarting = isRecent && servers.every(({ report }) => report !== null);
  return { state: isStarting ? 'starting' : 'unknown', reason: undecided.reason };
}
