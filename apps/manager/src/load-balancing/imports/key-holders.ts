import type { EntityManager } from 'typeorm';
import type { IpvsService } from '#libs/domain';
import { formatKey } from '#libs/ipvs';
import { keyOf } from '../../fleet/machine-documents/virtual-service-key.js';
import { portsOf } from '../services/packets/entrances.js';
import { sharedPorts } from '../services/packets/packet-rules.js';
import { VirtualServiceEntity } from '../services/virtual-service.entity.js';

export type FindHolder = (key: IpvsService['key']) => VirtualServiceEntity | undefined;

/** Returns a function that finds the cluster's virtual service for an address and port, or for a firewall mark. */
export async function readKeyHolders(tx: EntityManager): Promise<FindHolder> {
  const services = await tx.find(VirtualServiceEntity);
  const byKey = new Map(services.map((service) => [formatKey(keyOf(service)), service]));
  const multiPort = services.filter(({ kind }) => kind === 'ports');
  return (key) => {
    const same = byKey.get(formatKey(key));
    if (same !== undefined || key.kind !== 'address') return same;
    const ports = [{ protocol: key.protocol, from: key.port, to: key.port }];
    return multiPort.find(
      (service) => service.addresses?.includes(key.address) === true && sharedPorts(ports, portsOf(service)) !== null,
    );
  };
}
