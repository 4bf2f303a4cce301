import { Injectable } from '@nestjs/common';
import type { MachineReport } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { encodeTime } from 'ulid';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { namedService, type NameColumns } from '../machine-documents/virtual-service-key.js';
import { IS_BALANCING_STOPPED } from '../machine-documents/settings-layers.js';
import type { DirectorCandidate, BalancedService } from '../machine-documents/active-director.js';
import type { VirtualIp } from '../machine-documents/cluster-view.js';
import type { Observation } from './freshness.js';
import { APPLY_PATIENCE_MS } from './patience.js';

/**
 * The parameters of `readCluster` stand in subqueries, which hide their values from the planner. PostgreSQL would
 * otherwise plan the statement again for each request, and that takes three times as long as running it.
 */
const IS_ASKED_FOR = 'id = ANY ((SELECT $1::bpchar[])::bpchar[])';

@Injectable()
export class ObservationRepository {
  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async all(): Promise<Map<string, Observation>> {
    const rows = await rowsOf<{ machine_id: string; report: MachineReport; observed_at: Date }>(
      this.transactor.reader,
      'SELECT machine_id, report, observed_at FROM observation',
    );
    return new Map(rows.map((row) => [row.machine_id, { report: row.report, observedAt: row.observed_at }]));
  }

  async save(tx: EntityManager, machineId: string, { report, observedAt }: Observation): Promise<void> {
    await tx.query(
      `INSERT INTO observation (machine_id, report, observed_at) VALUES ($1, $2, $3)
       ON CONFLICT (machine_id) DO UPDATE SET report = excluded.report, observed_at = excluded.observed_at`,
      [machineId, JSON.stringify(report), observedAt],
    );
  }

  /** Returns, for each node, whether it is a director, its newest revision, and since when it has been behind. */
  async fleet(applied: ReadonlyMap<string, number>): Promise<FleetMember[]> {
    return preparedRows(
      this.transactor.reader,
      `SELECT m.id, m.name, 'director' = ANY (m.roles) AS "isDirector", s.revision, s.since AS "behindSince",
         coalesce((SELECT left_out FROM machine_state WHERE machine_id = m.id AND revision = s.revision), '{}') AS "leftOut"
       FROM machine m LEFT JOIN unnest($1::text[], $2::int[]) AS a (id, revision) ON a.id = m.id
       LEFT JOIN LATERAL (
         SELECT max(revision) AS revision, min(created_at) FILTER (WHERE revision > coalesce(a.revision, 0)) AS since
         FROM machine_state WHERE machine_id = m.id) s ON true`,
      [[...applied.keys()], [...applied.values()]],
    );
  }

  /** Reads the data needed to find the active director of every service. */
  everything(): Promise<WatchedCluster> {
    return this.readCluster('SELECT id FROM virtual_service', 'true', []);
  }

  /**
   * Like `everything`, but reads only these services, other services at the same addresses, and the virtual IPs that
   * firewall-mark services use.
   */
  around(serviceIds: readonly string[]): Promise<WatchedCluster> {
    const places = `SELECT unnest(coalesce(addresses, ARRAY[address])) FROM virtual_service WHERE ${IS_ASKED_FOR} UNION (
      SELECT DISTINCT ON (family) address FROM address WHERE purpose = 'virtual-ip' AND node_id IS NULL ORDER BY family, id)`;
    const addresses = `address IN (${places})`;
    const services = `SELECT id FROM virtual_service WHERE ${IS_ASKED_FOR}
      UNION SELECT id FROM virtual_service WHERE ${addresses}
      UNION SELECT id FROM virtual_service WHERE kind = 'ports' AND addresses && ARRAY(${places})`;
    return this.readCluster(services, addresses, [serviceIds]);
  }

  private async readCluster(services: string, addresses: string, values: readonly unknown[]): Promise<WatchedCluster> {
    const [row] = await preparedRows<WatchedClusterRow>(
      this.transactor.reader,
      `SELECT
        (SELECT json_agg(d) FROM (
          SELECT id, name, roles, is_in_maintenance AS "isInMaintenance",
            (SELECT max(revision) FROM machine_state WHERE machine_id = machine.id) AS revision
          FROM machine WHERE state IN ('member', 'quarantined') AND 'director' = ANY (roles)
          ORDER BY joined_at NULLS LAST, id) d) AS directors,
        (SELECT json_agg(s) FROM (
          SELECT id, name, is_enabled AS "isEnabled", kind, family, protocol, address, port,
            firewall_mark::text AS "firewallMark", addresses, ports,
            coalesce((SELECT array_agg(node_id::text) FROM address
              WHERE address.address = virtual_service.address AND node_id IS NOT NULL), director_ids::text[]) AS "directorIds",
            ${IS_BALANCING_STOPPED} AS "isStopped",
            CASE WHEN array_to_string(tags, ' ') ~ '(^| )for:' THEN created_at END AS "providedAt"
          FROM virtual_service WHERE id IN (${services}) ORDER BY id) s) AS services,
        (SELECT json_agg(a) FROM (
          SELECT address, prefix_length AS "prefixLength", preferred_director_id AS "preferredDirectorId"
          FROM address WHERE purpose = 'virtual-ip' AND node_id IS NULL AND ${addresses} ORDER BY id) a) AS "virtualIps",
        (SELECT json_agg(n) FROM (
          SELECT id, name FROM machine WHERE state IN ('member', 'quarantined')) n) AS nodes,
        (SELECT json_agg(c) FROM (
          SELECT operation_id AS "operationId", machine_id AS "machineId" FROM command
          WHERE id > (SELECT $${values.length + 1}::bpchar) AND type = 'machine-state.apply' AND finished_at IS NULL) c) AS unanswered`,
      [...values, firstIdSince(this.clock.now().getTime() - APPLY_PATIENCE_MS)],
    );
    return {
      directors: row?.directors ?? [],
      services: (row?.services ?? []).map(toWatched),
      virtualIps: row?.virtualIps ?? [],
      nodes: row?.nodes ?? [],
      unanswered: row?.unanswered ?? [],
    };
  }
}

/**
 * Returns a lower bound for the ULIDs created from this time on. Their first ten characters are the time
 * (github.com/ulid/spec).
 */
const firstIdSince = (ms: number): string => `${encodeTime(ms, 10)}${'0'.repeat(16)}`;

interface ServiceRow extends NameColumns {
  readonly id: string;
  readonly name: string;
  readonly isEnabled: boolean;
  readonly isStopped: boolean;
  readonly providedAt: string | null;
  readonly directorIds: readonly string[] | null;
}

function toWatched(service: ServiceRow): WatchedService {
  const { id, name, isEnabled, isStopped, providedAt, directorIds } = service;
  return { id, name, isEnabled, isStopped, providedAt, directorIds, ...namedService(service) };
}

interface WatchedClusterRow {
  readonly directors: RecordedDirector[] | null;
  readonly services: ServiceRow[] | null;
  readonly virtualIps: VirtualIp[] | null;
  readonly nodes: NamedMachine[] | null;
  readonly unanswered: UnansweredDocument[] | null;
}

/** A member director with the revision of its newest configuration document, which is null before the first one. */
export interface RecordedDirector extends DirectorCandidate {
  readonly name: string;
  readonly revision: number | null;
}

/** The directors, services and virtual IPs as stored in the database. */
export interface WatchedCluster {
  /** The directors, in the order in which they became members. */
  readonly directors: readonly RecordedDirector[];
  readonly services: readonly WatchedService[];
  readonly virtualIps: readonly VirtualIp[];
  readonly nodes: readonly NamedMachine[];
  /** The configuration documents that were sent recently and have not been answered. */
  readonly unanswered: readonly UnansweredDocument[];
}

/** A configuration document that was sent to a node for an operation and has not been answered. */
export interface UnansweredDocument {
  readonly operationId: string;
  readonly machineId: string;
}

export interface NamedMachine {
  readonly id: string;
  readonly name: string;
}

export interface FleetMember {
  readonly id: string;
  readonly name: string;
  readonly isDirector: boolean;
  /** The revision of the node's newest configuration document. Null before the first one. */
  readonly revision: number | null;
  /** When the oldest unapplied configuration document was created. Null if the node has applied the newest one. */
  readonly behindSince: Date | null;
  /** The sections of the newest configuration document that the node's agent did not support. */
  readonly leftOut: readonly string[];
}

export interface WatchedService extends BalancedService {
  readonly id: string;
  readonly name: string;
  readonly isEnabled: boolean;
  /** True while all balancing is stopped. */
  readonly isStopped: boolean;
  /** When a feature such as DNS created it together with its servers. Null for a service of the admin. */
  readonly providedAt: string | null;
}
