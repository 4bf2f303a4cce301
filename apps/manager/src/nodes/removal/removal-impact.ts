import { Injectable } from '@nestjs/common';
import type { DocumentSections } from '#libs/contracts';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { listSingleMailServices } from '../../mail/model/mail-placement.js';
import { type ShutdownForecast, ShutdownForecasts } from '../outages/shutdown-forecasts.js';

/** Works out what the cluster would lose without a node, or without some of its roles. */
@Injectable()
export class RemovalImpact {
  constructor(
    private readonly machines: MachineRepository,
    private readonly forecasts: ShutdownForecasts,
    private readonly observations: ObservationStore,
  ) {}

  /**
   * Requires the node's name as confirmation if the removal would lose something, such as a service's last real server.
   */
  async assertConfirmed(tx: EntityManager, machine: Machine, confirm: string | undefined): Promise<void> {
    if (confirm === machine.name) return;
    const forecast = await this.forecasts.predict(tx, machine.id);
    const losses = [
      ...(await this.lastServers(tx, machine.id)),
      ...(await this.lastDirector(tx, machine)),
      ...lostAddresses(forecast),
      ...(await keptStores(tx, machine.id)),
      ...(await keptDatabaseServices(tx, machine.id)),
      ...(await listSingleMailServices(tx, machine.id)).map((name) => `no node runs the mail service ${name}`),
      ...this.waitingMail(machine),
      ...(await rolesAndVote(tx, machine.id, forecast)),
    ];
    if (losses.length > 0) throw refusal(machine.name, losses, forecast.hazards);
  }

  /** Requires the node's name as confirmation if something is lost when the node keeps only these roles. */
  async assertRolesConfirmed(
    tx: EntityManager,
    machine: Machine,
    roles: Machine['roles'],
    confirm: string | undefined,
  ): Promise<void> {
    if (confirm === machine.name) return;
    const losses = [
      ...(roles.includes('director') ? [] : await this.lastDirector(tx, machine)),
      ...(roles.includes('app-server') ? [] : this.waitingMail(machine)),
    ];
    if (losses.length > 0) throw refusal(machine.name, losses);
  }

  /** An old report counts too, because the spool of a node that is down is sent when the node returns. */
  private waitingMail({ id, name, roles }: Machine): string[] {
    const count = this.observations.getLatest(id)?.report.php?.waitingMails ?? 0;
    if (count === 0 || !roles.includes('app-server')) return [];
    return [`the sites' outgoing mail that waits on ${name} is never delivered (messages: ${count})`];
  }

  private async lastDirector(tx: EntityManager, { id, roles }: Machine): Promise<string[]> {
    if (!roles.includes('director')) return [];
    const machines = await this.machines.list(tx);
    const others = machines.filter(
      (other) => other.id !== id && other.state === 'member' && other.roles.includes('director'),
    );
    return others.length > 0 ? [] : ['the cluster has no director'];
  }

  private async lastServers(tx: EntityManager, machineId: string): Promise<string[]> {
    const rows = await rowsOf<{ name: string }>(
      tx,
      `SELECT virtual_service.name FROM real_server JOIN virtual_service ON virtual_service.id = virtual_service_id
       GROUP BY virtual_service.name HAVING bool_and(node_id IS NOT DISTINCT FROM $1) ORDER BY virtual_service.name`,
      [machineId],
    );
    return rows.map(({ name }) => `the virtual service ${name} has no real server`);
  }
}

/** Names the node's own addresses that are in use, and the virtual IPs that clients would not follow. */
const lostAddresses = ({ consequences, stranded }: ShutdownForecast): string[] =>
  consequences
    .filter((one) => one.kind === 'virtual-ip' && one.outcome === 'lost' && !stranded.includes(one))
    .map(({ name }) => `clients may get no answer at ${name}`);

function refusal(name: string, losses: readonly string[], hazards: readonly string[] = []): DomainError {
  return new DomainError(
    'confirmation-required',
    [`Without ${name}, ${losses.join(', and ')}.`, ...hazards].join(' '),
    advise`If you want that, ${actions.repeatWith('confirm', name)}.`,
  );
}

/**
 * Lists what the cluster would lose with this node: a candidate for writer roles, a voter, or the manager's database.
 * The list is based on the node's latest configuration document.
 */
async function rolesAndVote(
  tx: EntityManager,
  id: string,
  { heldRoles, consequences }: ShutdownForecast,
): Promise<string[]> {
  const [row] = await rowsOf<{ sections: DocumentSections | null }>(
    tx,
    `SELECT document->'sections' AS sections FROM machine_state WHERE machine_id = $1 ORDER BY revision DESC LIMIT 1`,
    [id],
  );
  const { writerRoles, arbiter, managerPair } = row?.sections ?? {};
  const roles = (writerRoles?.roles ?? []).flatMap(({ name, candidates }) => {
    if (heldRoles.includes(name)) {
      const moves = consequences.some(
        (one) => one.kind === 'writer-role' && one.name === name && one.outcome === 'moves',
      );
      return `the role ${name} loses its holder and ${moves ? 'moves to another node' : 'stops'}`;
    }
    const rank = candidates.find(({ machineId }) => machineId === id)?.rank;
    return rank === undefined ? [] : `the role ${name} loses ${rank === 'regular' ? 'its regular node' : 'a standby'}`;
  });
  const isVoter = arbiter?.voters.some(({ machineId }) => machineId === id) === true;
  return [
    ...roles,
    ...(isVoter ? ['writer roles lack a voter until another node replaces it'] : []),
    ...(managerPair?.partner === null ? ['the manager loses its database and the quorum IP'] : []),
  ];
}

/**
 * Lists the stores that this node holds. Replicated stores are left out, because the warning about the removal already
 * names their writer roles.
 */
export function storesKeptBy(tx: EntityManager, machineId: string): Promise<{ name: string; sites: number }[]> {
  return rowsOf(
    tx,
    `SELECT name, (SELECT count(*)::int FROM site WHERE store_id = store.id) AS sites FROM store WHERE node_id = $1
       AND (replica->>'holderId' IS NULL OR replica->>'phase' = 'ended') ORDER BY name`,
    [machineId],
  );
}

async function keptStores(tx: EntityManager, machineId: string): Promise<string[]> {
  const rows = await storesKeptBy(tx, machineId);
  return rows.map(({ name, sites }) => `no node serves the store ${name} with ${sites} site${sites === 1 ? '' : 's'}`);
}

/** A service that has an address is left out, because the warning already names its writer role. */
async function keptDatabaseServices(tx: EntityManager, machineId: string): Promise<string[]> {
  const rows = await rowsOf<{ name: string }>(
    tx,
    `SELECT name FROM database_service WHERE spec ->> 'nodeId' = $1 AND spec ->> 'address' IS NULL ORDER BY name`,
    [machineId],
  );
  return rows.map(({ name }) => `no node runs or manages the database service ${name}`);
}
