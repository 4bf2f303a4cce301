import { networkInterfaces } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import { Inject, Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import {
  AGENT_PORT,
  ARBITER_PORTS,
  CONNECTION_SYNC_PORT,
  DATABASE_PORT,
  OVERLAY_PORT,
  PAIR_DATABASE_PORT,
  SMS_PEER_PORT,
} from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { APACHE_PORTS } from '#libs/sites';
import { DRBD, NFS_PORT } from '#libs/storage';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import type { Actor } from '../../platform/actor/actor.js';
import { objectName } from '../../platform/actor/granted-object.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { ConfigurationHistory } from '../model/configuration-history.js';
import type { ObjectPair } from '../model/revision.js';
import { ADMIN_HINT, assertOpen, type ClusterPlaces, describeEndpoint, isInside } from './closed-places.js';
import {
  type Balancing,
  type Endpoint,
  listLocalChecks,
  listObjectEndpoints,
  listServiceEndpoints,
  listServicePorts,
  type Server,
} from './reaches.js';

const RPCBIND_PORT = 111;
const INTERNAL_PORTS = [
  RPCBIND_PORT,
  NFS_PORT,
  AGENT_PORT,
  ...Object.values(ARBITER_PORTS),
  ...Object.values(APACHE_PORTS),
  CONNECTION_SYNC_PORT,
  DATABASE_PORT,
  DRBD.port,
  OVERLAY_PORT,
  PAIR_DATABASE_PORT,
  SMS_PEER_PORT,
];
const SCOPES_WITH_ENDPOINTS = ['services:write', 'sms:write', 'storage:write'] as const;

interface ServerRow extends Server {
  readonly id: string;
  readonly virtual_service_id: string;
}

/** A virtual service before and after a change. */
interface ServiceChange {
  readonly id: string;
  readonly before: Balancing | null;
  readonly after: Balancing;
  readonly present: readonly Endpoint[];
  readonly wanted: readonly Endpoint[];
}

const isUnlimited = (actor: Actor): boolean => actor.scopes.has('cluster:write') || actor.userId === SYSTEM.userId;
const toBalancing = (body: object | null): Balancing | null => body as Balancing | null;

/**
 * Keeps all but admins from making a node run programs, read files, or connect to itself and to internal ports. It
 * compares the rows of a change with the newest revision, so it also covers policies, imports, change sets and undo,
 * and leaves alone what is already configured.
 */
@Injectable()
export class ReachRules {
  constructor(
    private readonly history: ConfigurationHistory,
    private readonly machines: MachineDirectory,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
  ) {}

  async enforce(tx: EntityManager, actor: Actor): Promise<void> {
    const held = [actor.scopes, ...actor.grants.values()];
    if (isUnlimited(actor) || !SCOPES_WITH_ENDPOINTS.some((scope) => held.some((one) => one.has(scope)))) return;
    const pairs = await this.history.pending(tx);
    if (pairs.length === 0) return;
    await assertNoNewLocalChecks(tx, pairs);
    const places = await this.readPlaces(tx);
    for (const { type, before, after } of pairs)
      assertOpen(listObjectEndpoints(type, after), listObjectEndpoints(type, before), places);
    for (const service of await readServiceChanges(tx, pairs)) {
      assertOpen(service.wanted, service.present, places);
      const isByGrant =
        !actor.scopes.has('services:write') && actor.grants.has(objectName('virtual-service', service.id));
      if (isByGrant) assertWithinGrant(service, places);
    }
  }

  /** For a connection that is not stored in the configuration. */
  async assertMayConnect(tx: EntityManager, actor: Actor, endpoints: readonly Endpoint[]): Promise<void> {
    if (!isUnlimited(actor)) assertOpen(endpoints, [], await this.readPlaces(tx));
  }

  private async readPlaces(tx: EntityManager): Promise<ClusterPlaces> {
    const machines = await this.machines.list(tx);
    const own = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
    const moving = await rowsOf<{ address: string }>(tx, 'SELECT address FROM address');
    const { redisTlsPort, journalPort } = this.config;
    return {
      addresses: new Set([
        ...machines.flatMap(({ addresses }) => addresses),
        ...[...own, ...moving].map(({ address }) => address),
      ]),
      nodeNames: new Set(machines.map(({ name }) => name.toLowerCase())),
      internalPorts: new Set([...INTERNAL_PORTS, redisTlsPort, journalPort].filter((port) => port !== 0)),
    };
  }
}

/** A service may inherit a check that an admin has put into a policy. */
async function assertNoNewLocalChecks(tx: EntityManager, pairs: readonly ObjectPair[]): Promise<void> {
  const added = pairs
    .filter(({ type }) => type === 'virtual-service' || type === 'policy')
    .flatMap(({ type, name, before, after }) => {
      const present = listLocalChecks(toBalancing(before));
      return listLocalChecks(toBalancing(after)).flatMap((check) =>
        present.includes(check) ? [] : { type, name, check },
      );
    });
  if (added.length === 0) return;
  const policies = await rowsOf<{ body: Balancing }>(
    tx,
    `SELECT body FROM configuration_object WHERE type = 'policy' AND to_revision IS NULL`,
  );
  const inherited = new Set(policies.flatMap(({ body }) => listLocalChecks(body)));
  const refused = added.find(({ type, check }) => type === 'policy' || !inherited.has(check));
  if (refused !== undefined)
    throw new DomainError(
      'forbidden',
      `Only an admin may give ${refused.name} a check of the kind program or file, or change one.`,
      { hint: ADMIN_HINT },
    );
}

async function readServiceChanges(tx: EntityManager, pairs: readonly ObjectPair[]): Promise<ServiceChange[]> {
  const services = new Map(pairs.filter(({ type }) => type === 'virtual-service').map((pair) => [pair.id, pair]));
  const servers = pairs.filter(({ type }) => type === 'real-server');
  const ids = [...services.keys(), ...servers.flatMap(({ after }) => after?.['virtual_service_id'] ?? [])];
  if (ids.length === 0) return [];
  const rows = await rowsOf<Balancing & { id: string }>(
    tx,
    'SELECT id, health, pool, port, ports, addresses FROM virtual_service WHERE id = ANY ($1::bpchar[])',
    [ids],
  );
  const now = await rowsOf<ServerRow>(
    tx,
    'SELECT id, virtual_service_id, address, port FROM real_server WHERE virtual_service_id = ANY ($1::bpchar[])',
    [ids],
  );
  const changedIds = new Set(servers.map(({ id }) => id));
  const former = [
    ...now.filter(({ id }) => !changedIds.has(id)),
    ...servers.flatMap(({ before }) => (before as ServerRow | null) ?? []),
  ];
  return rows.map(({ id, ...after }) => {
    const pair = services.get(id);
    const before = pair === undefined ? after : toBalancing(pair.before);
    const isOwn = (server: ServerRow): boolean => server.virtual_service_id === id;
    return {
      id,
      before,
      after,
      present: listServiceEndpoints(before, former.filter(isOwn)),
      wanted: listServiceEndpoints(after, now.filter(isOwn)),
    };
  });
}

/** A grant names one service. It must not take the clients of other ports, or lead a director to other programs. */
function assertWithinGrant({ before, after, present, wanted }: ServiceChange, places: ClusterPlaces): void {
  if (before === null) return;
  const hint = 'Ask an operator to make this change.';
  if (!isDeepStrictEqual([before.addresses, before.ports], [after.addresses, after.ports]))
    throw new DomainError('forbidden', "A grant does not allow changing a service's virtual IPs or ports.", { hint });
  const ports = new Set([0, ...listServicePorts(before), ...present.map(({ port }) => port)]);
  const other = wanted.find((endpoint) => !ports.has(endpoint.port) && isInside(endpoint, places));
  if (other !== undefined)
    throw new DomainError(
      'forbidden',
      `A grant does not cover ${describeEndpoint(other)}, because the service does not use that port yet.`,
      { hint },
    );
}
