import type { MachineReport } from '#libs/contracts';
import { formatKey } from '#libs/ipvs';
import type { Observation } from '../../fleet/observations/freshness.js';
import type { MachineStatus } from '../../fleet/observations/observed-status.js';
import type { Machine } from '../../fleet/machines/machine.js';
import type { HoldingView } from '../outages/holding.dto.js';
import type { NodeResourcesView, NodeView } from './node.dto.js';
import { toNodePhpViews } from './node-php.dto.js';

/** Builds the API view of a node: its configuration and its reported status. */
export function toNodeView(
  machine: Machine,
  status: MachineStatus,
  observation: Observation | null,
  holds: readonly HoldingView[],
): NodeView {
  const { id, name, tags, revision, createdAt, updatedAt, roles, addresses, facts } = machine;
  const report = observation?.report ?? null;
  return {
    id,
    name,
    revision,
    createdAt,
    updatedAt,
    tags: [...tags],
    spec: {
      roles: [...roles],
      maintenance: machine.isInMaintenance,
      addresses: addresses.map(({ address, prefixLength }) => ({ address, prefixLength })),
    },
    status: {
      state: status.state,
      reason: status.reason,
      since: status.since,
      at: status.at,
      fresh: status.fresh,
      membership: machine.state,
      holds,
      hostname: report?.hostname ?? machine.hostname,
      agentVersion: report?.agentVersion ?? facts?.agentVersion ?? null,
      kernelRelease: report?.kernelRelease ?? facts?.kernelRelease ?? null,
      startedAt: observation === null ? null : startOf(observation),
      resources: report === null ? null : resourcesOf(report),
      connections: status.connections,
      desiredRevision: status.desiredRevision,
      observedRevision: status.appliedRevision,
      failures: report?.failures ?? [],
      missingPackages: report?.missingPackages ?? [],
      php: toNodePhpViews(report?.php),
      services: report?.services ?? [],
      schedulers: report?.schedulers ?? [],
      foreignServices: (report?.virtualServices ?? [])
        .filter(({ presence }) => presence === 'foreign')
        .map(({ key }) => formatKey(key)),
      joinedAt: machine.joinedAt,
      certificateExpiresAt: machine.certificateExpiresAt,
    },
  };
}

/** The boot time, rounded to the minute so that it does not change with every report. */
function startOf({ report, observedAt }: Observation): Date {
  const minute = 60_000;
  return new Date(Math.round((observedAt.getTime() - report.uptimeSeconds * 1000) / minute) * minute);
}

const resourcesOf = ({ resources, load }: MachineReport): NodeResourcesView | null =>
  resources === undefined
    ? null
    : {
        ...resources,
        links: resources.links ?? [],
        ports: resources.ports ?? [],
        loadPerProcessor: load?.loadPerCpu ?? null,
      };
