import type { DirectorVirtualService } from '#libs/contracts';
import type { PoolDecision, PoolMemory } from '#libs/pool';
import type { NewEvent } from '../../shared/new-event.js';
import type { HealthChange } from './health/health-watch.js';
import { describeServer } from './describe-server.js';

/** Up to this many simultaneous changes in one service get an event each. More are combined into one event. */
const MAX_SINGLE = 20;

/** Builds the events for simultaneous health changes: one per server, or one for many servers of a service. */
export function healthEvents(changes: readonly HealthChange[]): NewEvent[] {
  const groups = new Map<string, HealthChange[]>();
  for (const change of changes) {
    const name = `${change.service.id} ${change.health.state}`;
    groups.set(name, [...(groups.get(name) ?? []), change]);
  }
  return [...groups.values()].flatMap((group) =>
    group.length <= MAX_SINGLE ? group.map(oneEvent) : [manyEvent(group)],
  );
}

function oneEvent({ service, server, from, health }: HealthChange): NewEvent {
  return {
    event: 'health-changed',
    severity: health.state === 'down' ? 'warning' : 'info',
    subject: `${service.name} ${describeServer(server)}`,
    message: `${from} → ${health.state}: ${health.reason}`,
    steps: [],
  };
}

function manyEvent(group: readonly HealthChange[]): NewEvent {
  const [first] = group;
  const [state, name] = [first?.health.state ?? 'unknown', first?.service.name ?? ''];
  const servers = group.map(({ server }) => server.address).slice(0, MAX_SINGLE);
  return {
    event: 'health-changed',
    severity: state === 'down' ? 'warning' : 'info',
    subject: `${name}, ${group.length} servers`,
    message: `→ ${state}: ${servers.join(', ')} and ${group.length - servers.length} more; first reason: ${first?.health.reason ?? ''}`,
    steps: [],
  };
}

export function poolEvent(
  service: DirectorVirtualService,
  { pool }: PoolDecision,
  from: PoolMemory['state'],
): NewEvent {
  return {
    event: 'pool-changed',
    severity: pool.state === 'serving' ? 'info' : pool.state === 'sorry' ? 'warning' : 'error',
    subject: service.name,
    message: `${from} → ${pool.state}: ${pool.reason}`,
    steps: [],
  };
}

export function foreignEvent(service: string): NewEvent {
  return {
    event: 'foreign-found',
    severity: 'warning',
    subject: service,
    message: 'The kernel has a virtual service that Directorate did not create; it is left unchanged',
    steps: [],
  };
}

export function quarantineEvent(service: string, message: string): NewEvent {
  return {
    event: 'service-quarantined',
    severity: 'error',
    subject: service,
    message: `The service is not applied; other services are not affected: ${message}`,
    steps: [],
  };
}

export function drainedEvent(service: string, server: { readonly address: string; readonly port: number }): NewEvent {
  return {
    event: 'drain-finished',
    severity: 'info',
    subject: `${service} ${describeServer(server)}`,
    message: 'No connections or persistent clients are left',
    steps: [],
  };
}

export function unknownSettingsEvent(names: readonly string[]): NewEvent {
  return {
    event: 'apply-failed',
    severity: 'warning',
    subject: 'IPVS settings',
    message: `The kernel of this director has no setting ${names.map((name) => `net.ipv4.vs.${name}`).join(', ')}; all other settings were applied`,
    steps: [],
  };
}

export const settingsConflictEvent = (message: string): NewEvent => ({
  event: 'apply-failed',
  severity: 'warning',
  subject: 'IPVS settings',
  message,
  steps: [],
});
