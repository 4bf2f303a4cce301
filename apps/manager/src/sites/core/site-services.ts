import { Injectable } from '@nestjs/common';
import { familyOf } from '#libs/domain';
import { HEALTH_PATH } from '#libs/sites';
import type { EntityManager } from 'typeorm';
import type { ChangeTerms } from '../../changes/change.js';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import { balances } from '../../fleet/machine-documents/virtual-service-key.js';
import { readAddresses, readDirectAddresses } from '../../load-balancing/addresses/read-addresses.js';
import { expandTemplate } from '../../load-balancing/services/templates/expand-template.js';
import type { TemplateName } from '../../load-balancing/services/templates/service-templates.js';
import { VirtualServiceEntity } from '../../load-balancing/services/virtual-service.entity.js';
import { VirtualServicesService } from '../../load-balancing/services/virtual-services.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { readEntities } from '../../platform/database/prepared.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { checksHealthPage } from '../../fleet/machine-documents/maintenance-drains.js';

/** A virtual IP with sites. */
export interface SitePlace {
  readonly virtualIp: string;
  readonly needsTls: boolean;
}

/** Virtual services that the objects of sites need besides those for HTTP. */
export interface FurtherServices {
  /** Creates the services that are missing at these addresses, and deletes its own that are no longer needed. */
  provide(tx: EntityManager, actor: Actor, terms: ChangeTerms, addresses: readonly string[]): Promise<void>;
  /** The TCP ports that are in use. */
  readPorts(tx: EntityManager): Promise<number[]>;
}

/** Makes sure that the virtual IP of each site has a virtual service, unless it is an app server's own address. */
@Injectable()
export class SiteServices {
  private readonly further: FurtherServices[] = [];

  constructor(
    private readonly services: VirtualServicesService,
    private readonly machines: MachineDirectory,
  ) {}

  /** Feature modules call this at startup. */
  contribute(services: FurtherServices): void {
    this.further.push(services);
  }

  async readFurtherPorts(tx: EntityManager): Promise<number[]> {
    const ports: number[] = [];
    for (const services of this.further) ports.push(...(await services.readPorts(tx)));
    return ports;
  }

  /** Creates the missing virtual services and reuses existing ones. Returns advice for the user. */
  async provide(tx: EntityManager, actor: Actor, terms: ChangeTerms, places: readonly SitePlace[]): Promise<string[]> {
    const book = await readAddressBook(tx);
    const addresses = [...new Set(places.flatMap(({ virtualIp }) => book.listPair(virtualIp)))];
    const present = await servicesAt(tx, addresses);
    const direct = await readDirectAddresses(tx, 'app-server');
    const advice: string[] = [];
    for (const virtualIp of addresses.filter((address) => !direct.has(address))) {
      const pair = book.listPair(virtualIp);
      const needsTls = places.some((place) => pair.includes(place.virtualIp) && place.needsTls);
      const here = present.filter((service) => (service.addresses ?? [service.address]).includes(virtualIp));
      const [http, https] = [80, 443].map((port) => here.find((service) => balances(service, port)));
      if (http === undefined || (needsTls && https === undefined)) {
        const missing = { http: http === undefined, https: https === undefined, needsTls };
        advice.push(...(await this.make(tx, actor, terms, virtualIp, missing)));
      }
      advice.push(...[http, https].flatMap((service) => (service === undefined ? [] : warnIfHangUndetected(service))));
    }
    for (const services of this.further) await services.provide(tx, actor, terms, addresses);
    return [...new Set(advice)];
  }

  private async make(
    tx: EntityManager,
    actor: Actor,
    terms: ChangeTerms,
    virtualIp: string,
    missing: { readonly http: boolean; readonly https: boolean; readonly needsTls: boolean },
  ): Promise<string[]> {
    const machines = await this.machines.list(tx);
    const own = new Set((await readAddresses(tx, 'virtual-ip')).map(({ address }) => address));
    const isNear = (address: string): boolean => familyOf(address) === familyOf(virtualIp) && !own.has(address);
    const nodes = machines.filter(({ roles, addresses }) => roles.includes('app-server') && addresses.some(isNear));
    const templates: TemplateName[] =
      missing.http && missing.https
        ? ['web']
        : [
            ...(missing.http ? ['http' as const] : []),
            ...(missing.https && missing.needsTls ? ['https' as const] : []),
          ];
    for (const template of templates) {
      const made = expandTemplate({
        template,
        name: await freeName(tx, template, virtualIp),
        address: virtualIp,
        spec: {
          health: { checks: [{ kind: 'http', port: 80, target: HEALTH_PATH, statuses: [{ from: 200, to: 200 }] }] },
        },
        realServers: nodes.map(({ id }) => ({ spec: { nodeId: id } })),
      });
      if (!Array.isArray(made)) throw invalidInput([made]);
      for (const service of made) await this.services.creation(actor, service, terms).work(tx);
    }
    return nodes.length > 0
      ? []
      : ['No node has the role app-server. Add one, then add it to the virtual service as a real server.'];
  }
}

/** Lists the virtual services on these addresses. */
export const servicesAt = (tx: EntityManager, addresses: readonly string[]): Promise<VirtualServiceEntity[]> =>
  readEntities(tx, VirtualServiceEntity, 'WHERE coalesce(addresses, ARRAY[address]) && $1 ORDER BY id', [addresses]);

/** Writes an address as the end of a name, which cannot end in a hyphen. */
export const toNameSuffix = (address: string): string => `-${address.replaceAll(/[.:]+/g, '-')}`.replace(/-$/, '-0');

/** Returns an unused name such as `web-192-0-2-80`, so that the service can be found by its address. */
export async function freeName(tx: EntityManager, template: string, virtualIp: string): Promise<string> {
  const stem = template + toNameSuffix(virtualIp);
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? stem : `${stem}-${number}`;
    if (!(await tx.existsBy(VirtualServiceEntity, { name }))) return name;
  }
}

/**
 * Warns if a service does not check the agent's health page. nginx answers from its cache while a store hangs, so only
 * that page reveals the hang.
 */
function warnIfHangUndetected({ name, health }: VirtualServiceEntity): string[] {
  return checksHealthPage(health)
    ? []
    : [
        `The virtual service ${name} cannot detect a store that hangs. Add an HTTP health check for ${HEALTH_PATH} to it.`,
      ];
}
