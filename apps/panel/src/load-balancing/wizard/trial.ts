import type { Schemas } from '#libs/api-client/browser';
import {
  addressesOf,
  addressOf,
  isByMark,
  isMultiPort,
  serverTarget,
  serviceBody,
  type ServerDraft,
  type ServiceDraft,
} from './draft.js';
import type { Candidate } from './candidates.js';

export type Trial = Schemas['CheckTrialView'];
export type TriedServer = Schemas['TriedServerView'];

/** The maximum number of servers that the API accepts in one check trial. */
const MAX_SERVERS = 64;

/** Whether the draft has a health check to test. */
export const hasCheck = ({ template, check, inheritedChecks }: ServiceDraft): boolean =>
  template === 'dns' || (inheritedChecks === null ? check.kind !== 'none' : inheritedChecks > 0);

const DNS_CHECKS: Schemas['HealthCheckSpec'][] = [
  { kind: 'dns', name: 'udp', transport: 'udp', port: 53 },
  { kind: 'dns', name: 'tcp', transport: 'tcp', port: 53 },
];

/** Returns the servers that the draft's check can be tested on. A node needs an address in the service's family. */
export function testableServers(draft: ServiceDraft, lines: readonly Candidate[]): ServerDraft[] {
  const [address = ''] = isMultiPort(draft) ? addressesOf(draft) : [addressOf(draft)];
  const isV6 = isByMark(draft) ? draft.family === 'ipv6' : address.includes(':');
  return lines
    .filter(({ node }) => node === null || node.spec.addresses.some(({ address }) => address.includes(':') === isV6))
    .map(({ server }) => server)
    .slice(0, MAX_SERVERS);
}

/** The body of POST /check-trials. If the draft creates several services, only the first one is tested. */
export function trialBody(draft: ServiceDraft, servers: readonly ServerDraft[]): Schemas['TryChecks'] {
  const { spec } = serviceBody(draft, true);
  const own =
    draft.template === 'dns' ? { ...spec, protocol: 'udp' as const, port: 53, health: { checks: DNS_CHECKS } } : spec;
  return {
    spec: own,
    realServers: servers.map((server) => ({ spec: serverTarget(server) })),
  };
}

/** Identifies the settings that a trial result applies to. The result is discarded when any of them changes. */
export function trialKey(draft: ServiceDraft): string {
  const { kind, protocol, address, port, addresses, ports, mark, family, health, policy } = trialBody(draft, []).spec;
  const ownPorts = draft.servers.flatMap((server) => serverTarget(server).port ?? []);
  return JSON.stringify([kind, protocol, address, port, addresses, ports, mark, family, health, policy, ownPorts]);
}

/** Returns the trial result of one server, or null if that server was not tested. */
export function findTrialResult(trial: Trial | null, { nodeId, name }: ServerDraft): TriedServer | null {
  if (trial === null) return null;
  const own = trial.servers.find((tried) => nodeId !== null && tried.nodeId === nodeId);
  return own ?? trial.servers.find((tried) => nodeId === null && tried.name === name) ?? byAddress(trial, name);
}

/** Finds a result by address, because a server that was entered as an address may in fact be a node. */
const byAddress = ({ servers }: Trial, name: string): TriedServer | null =>
  servers.find(({ address }) => address === name) ?? null;

/** A summary of the trial results of the selected servers. */
interface TrialSummary {
  readonly passing: number;
  readonly chosen: number;
  /** The number of servers that have not responded yet or were not tested. */
  readonly unknown: number;
  /** The servers that are not known to pass, each with its result if there is one. */
  readonly others: readonly { readonly name: string; readonly tried: TriedServer | null }[];
}

export function summarizeTrial(trial: Trial | null, servers: readonly ServerDraft[]): TrialSummary {
  const chosen = servers
    .filter(({ isEnabled }) => isEnabled)
    .map((server) => ({ name: server.name, tried: findTrialResult(trial, server) }));
  const others = chosen.filter(({ tried }) => tried?.state !== 'would-pass');
  const unknown = others.filter(({ tried }) => tried?.state !== 'would-fail').length;
  return { unknown, passing: chosen.length - others.length, chosen: chosen.length, others };
}
