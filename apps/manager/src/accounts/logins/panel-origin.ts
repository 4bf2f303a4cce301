import { isIPv6 } from 'node:net';
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { ManagerEndpointsService } from '../../fleet/cluster/manager-endpoints.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { readServiceDomains } from '../../https/model/service-certificates.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { readPanelAddress } from '../../load-balancing/services/panel-service.js';
import { Transactor } from '../../platform/database/transactor.js';

/** Finds the URL at which a customer's browser reaches the panel. */
@Injectable()
export class PanelOrigin {
  constructor(
    private readonly transactor: Transactor,
    private readonly endpoints: ManagerEndpointsService,
  ) {}

  /** Prefers a service domain, which has a public certificate, and then the host that the request was sent to. */
  async find({ protocol, host, hostname, socket }: FastifyRequest): Promise<string> {
    if ((await this.readDomains()).includes(hostname)) return `https://${host}`;
    const requested = `${protocol}://${host}`;
    const isLocalSocket = socket.remoteAddress === undefined;
    return (await this.findConfigured(isLocalSocket ? null : requested)) ?? requested;
  }

  /** Returns the origin of a service domain, else `fallback`, else the origin of the panel's address. */
  async findConfigured(fallback: string | null): Promise<string | null> {
    const { reader } = this.transactor;
    const [domain] = await this.readDomains();
    const { addresses, apiPort } = this.endpoints.listOutsideEndpoints(await readCluster(reader));
    if (domain !== undefined) return `https://${domain}:${apiPort}`;
    if (fallback !== null) return fallback;
    const inner = (await readPanelAddress(reader)) ?? addresses[0];
    if (inner === undefined) return null;
    const address = (await readAddressBook(reader)).toPublic(inner);
    return `https://${isIPv6(address) ? `[${address}]` : address}:${apiPort}`;
  }

  private async readDomains(): Promise<readonly string[]> {
    return (await readServiceDomains(this.transactor.reader)).find(({ service }) => service === 'panel')?.domains ?? [];
  }
}
