import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { FTPS_PASSIVE_PORTS, FTPS_PORT, SFTP_PORT, SHELL_PORT, type UploadProtocol } from '#libs/contracts';
import { HEALTH_PATH } from '#libs/sites';
import type { ChangeTerms } from '../../changes/change.js';
import { PersistenceSpec, type VirtualServiceSpec } from '../../load-balancing/services/virtual-service.dto.js';
import { VirtualServiceEntity } from '../../load-balancing/services/virtual-service.entity.js';
import { VirtualServiceRepository } from '../../load-balancing/services/virtual-service.repository.js';
import { VirtualServicesService } from '../../load-balancing/services/virtual-services.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { freeName, type FurtherServices, servicesAt } from '../core/site-services.js';
import { ACCOUNTS_IN_USE } from './upload-account.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { balances } from '../../fleet/machine-documents/virtual-service-key.js';

export const UPLOAD_PORTS: Readonly<Record<UploadProtocol, number>> = {
  sftp: SFTP_PORT,
  ftps: FTPS_PORT,
  ssh: SHELL_PORT,
};
/** A service with this tag and no other is deleted when no account needs it, because its servers would all be down. */
const TAG = 'for:upload-accounts';
const HTTP_PORT = 80;
/** Parallel transfers then see each other's files at once, and wrong passwords add up on one node. */
const PERSISTENCE_SECONDS = 600;
/** The servers start a process before they greet, which takes a while on a busy node. */
const GREETING_MS = 3000;

interface Need {
  readonly address: string;
  readonly protocol: UploadProtocol;
}

/** Creates and deletes the virtual services through which clients reach the upload servers. */
@Injectable()
export class UploadServices implements FurtherServices {
  constructor(
    private readonly services: VirtualServicesService,
    private readonly repository: VirtualServiceRepository,
  ) {}

  async readPorts(tx: EntityManager): Promise<number[]> {
    return (await readNeeds(tx)).map(({ protocol }) => UPLOAD_PORTS[protocol]);
  }

  async provide(tx: EntityManager, actor: Actor, terms: ChangeTerms, addresses: readonly string[]): Promise<void> {
    const needs = await readNeeds(tx);
    for (const service of await readEntities(tx, VirtualServiceEntity, 'WHERE tags = $1', [[TAG]])) {
      if (needs.some((need) => serves(service, need))) continue;
      await this.services.removal(actor, service.id, { kind: 'any' }, terms).work(tx);
    }
    for (const need of needs.filter(({ address }) => addresses.includes(address))) {
      const present = await servicesAt(tx, [need.address]);
      const web = present.find((service) => balances(service, HTTP_PORT));
      if (web === undefined || present.some((service) => serves(service, need))) continue;
      // The packets must take the way of the site's visitors, which is known to work.
      const servers = (await this.repository.serversOf([web.id], tx)).flatMap(({ nodeId, forwardingMethod, tunnel }) =>
        nodeId === null ? [] : [[nodeId, { spec: { nodeId, forwardingMethod, tunnel } }] as const],
      );
      const service = {
        name: await freeName(tx, need.protocol, need.address),
        tags: [TAG],
        spec: Object.assign(specOf(need), { directorIds: web.directorIds }),
        realServers: [...new Map(servers).values()],
      };
      await this.services.creation(actor, service, terms).work(tx);
    }
  }
}

async function readNeeds(tx: EntityManager): Promise<Need[]> {
  const rows = await preparedRows<{ address: string; hasFtps: boolean; hasShell: boolean }>(
    tx,
    `SELECT s.virtual_ip AS address, bool_or((a.spec ->> 'ftps')::boolean) AS "hasFtps",
       bool_or(s.allows_shell) AS "hasShell" FROM ${ACCOUNTS_IN_USE} GROUP BY 1 ORDER BY 1`,
  );
  const book = await readAddressBook(tx);
  const places = rows.flatMap((row) => book.listPair(row.address).map((address) => ({ ...row, address })));
  return places.flatMap(({ address, hasFtps, hasShell }): Need[] => [
    { address, protocol: 'sftp' },
    ...(hasFtps ? [{ address, protocol: 'ftps' } as const] : []),
    ...(hasShell ? [{ address, protocol: 'ssh' } as const] : []),
  ]);
}

/** Whether the virtual service balances this protocol at this address. */
export const serves = (service: VirtualServiceEntity, { address, protocol }: Need): boolean =>
  (service.addresses ?? [service.address]).includes(address) && balances(service, UPLOAD_PORTS[protocol]);

function specOf({ address, protocol }: Need): VirtualServiceSpec {
  const port = UPLOAD_PORTS[protocol];
  const persistence = Object.assign(new PersistenceSpec(), { timeoutSeconds: PERSISTENCE_SECONDS });
  // Only the health page fails when a store hangs or the node shuts down.
  const page = {
    kind: 'http' as const,
    name: 'health-page',
    port: HTTP_PORT,
    target: HEALTH_PATH,
    statuses: [{ from: 200, to: 200 }],
  };
  if (protocol !== 'ftps') {
    return {
      address,
      protocol: 'tcp',
      port,
      persistence,
      health: { checks: [{ kind: 'tcp', expect: '^SSH-', timeoutMs: GREETING_MS }, page] },
    };
  }
  const ports = [`tcp/${port}`, `tcp/${FTPS_PASSIVE_PORTS.from}-${FTPS_PASSIVE_PORTS.to}`];
  const checks = [{ kind: 'ftp' as const, port, timeoutMs: GREETING_MS }, page];
  return { address, kind: 'ports', ports, persistence, health: { checks } };
}
