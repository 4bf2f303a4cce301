import { Injectable } from '@nestjs/common';
import { type ForwardingMethod, type Tunnel, type VirtualServiceKey, WEIGHT_DEFAULT } from '#libs/domain';
import type { EntityManager } from 'typeorm';
import { readAddresses, readNodeAddresses } from '../../addresses/read-addresses.js';
import { newId } from '../../../platform/common/new-id.js';
import { Clock } from '../../../platform/config/clock.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import { chooseMethod, MachineDirectory } from '../../../fleet/machines/machine-directory.js';
import { PolicyRepository } from '../../model/policy.repository.js';
import type { CreateRealServer, RealServerSettings } from './real-server.dto.js';
import { RealServerEntity } from '../real-server.entity.js';
import { isFault, placeServer } from './server-placement.js';
import { assertUnpacked } from '../tunnel-rules.js';
import { keyOf } from '../../../fleet/machine-documents/virtual-service-key.js';
import type { VirtualServiceEntity } from '../virtual-service.entity.js';

type Settings = Pick<
  RealServerEntity,
  | ('forwardingMethod' | 'tunnel' | 'weight' | 'upperThreshold' | 'lowerThreshold')
  | ('adminState' | 'drainMode' | 'checkPath')
>;

/** Fills in omitted settings from the stored server, or else with the defaults of ipvsadm(8). */
export function settingsOf(
  spec: RealServerSettings,
  present?: Settings,
  usualMethod: ForwardingMethod = 'direct-routing',
): Settings {
  const forwardingMethod = spec.forwardingMethod ?? present?.forwardingMethod ?? usualMethod;
  const upperThreshold = spec.upperThreshold ?? present?.upperThreshold ?? 0;
  return {
    forwardingMethod,
    tunnel: tunnelOf(spec, present?.forwardingMethod === forwardingMethod ? present.tunnel : null),
    weight: spec.weight ?? present?.weight ?? WEIGHT_DEFAULT,
    upperThreshold,
    // Clearing the upper threshold also clears the lower one, because the kernel rejects a lower threshold alone.
    lowerThreshold: spec.lowerThreshold ?? (upperThreshold === 0 ? 0 : (present?.lowerThreshold ?? 0)),
    adminState: spec.adminState ?? present?.adminState ?? 'enabled',
    drainMode: spec.drainMode ?? present?.drainMode ?? 'graceful',
    checkPath: spec.checkPath === undefined ? (present?.checkPath ?? null) : spec.checkPath,
  };
}

/** Plain ipip is the default of ipvsadm(8), so it is stored as null. */
function tunnelOf({ tunnel }: RealServerSettings, present: Tunnel | null): Tunnel | null {
  if (tunnel === undefined) return present;
  if (tunnel === null) return null;
  const { type, port = 0, checksum = 'none' } = tunnel;
  return type === 'ipip' && port === 0 && checksum === 'none' ? null : { type, port, checksum };
}

/** The fields of a service that are needed to build the rows of its servers. */
export interface RowsOwner {
  readonly id: string;
  readonly key: VirtualServiceKey;
  readonly policyId: string | null;
  /** The service's first address. */
  readonly address: string | null;
}

export const rowsOwner = (service: VirtualServiceEntity): RowsOwner => ({
  id: service.id,
  key: keyOf(service),
  policyId: service.policyId,
  address: service.address,
});

/** Builds database rows for the real servers in a request. */
@Injectable()
export class ServerRows {
  constructor(
    private readonly machines: MachineDirectory,
    private readonly policies: PolicyRepository,
    private readonly clock: Clock,
  ) {}

  /** Rejects a forwarding method that the server's node does not support. */
  async assertReachable(tx: EntityManager, server: RealServerEntity, service: VirtualServiceEntity): Promise<void> {
    assertUnpacked(server, keyOf(service), await this.machines.list(tx), '/spec');
  }

  /** Builds rows without storing them. `at(n)` is the JSON Pointer to the n-th server in the input. */
  async make(
    tx: EntityManager,
    service: RowsOwner,
    inputs: readonly CreateRealServer[],
    at: (index: number) => string,
    present: readonly RealServerEntity[] = [],
  ): Promise<RealServerEntity[]> {
    if (inputs.length === 0) return [];
    const virtualIps = new Set((await readAddresses(tx, 'virtual-ip')).map(({ address }) => address));
    const { forwardingMethod } = await this.policies.followed(tx, service.policyId);
    const isAtNodeAddress = (await readNodeAddresses(tx)).some(({ address }) => address === service.address);
    const usual = isAtNodeAddress ? 'masquerading' : (forwardingMethod ?? undefined);
    const context = {
      machines: await this.machines.list(tx),
      virtualIps,
      usualMethod: usual,
      isAtNodeAddress,
      present,
    };
    const placed = inputs.map(({ spec }, index) => placeServer(spec, service.key, context, `${at(index)}/spec`));
    const faults = placed.filter(isFault);
    if (faults.length > 0) throw invalidInput(faults);
    const now = this.clock.now();
    return inputs.flatMap(({ spec, tags }, index) => {
      const place = placed[index];
      if (place === undefined || isFault(place)) return [];
      const node = context.machines.find(({ id }) => id === place.nodeId);
      const settings = settingsOf(spec, undefined, chooseMethod(node, usual));
      assertUnpacked({ ...place, ...settings }, service.key, context.machines, `${at(index)}/spec`);
      // On a server outside the cluster, no agent configures the virtual IP. Such a server is checked through the
      // virtual IP by default, because only that kind of check notices a missing virtual IP.
      const isOnItsOwn = place.nodeId === null && settings.forwardingMethod !== 'masquerading';
      const row = {
        ...place,
        ...settings,
        checkPath: spec.checkPath === undefined && isOnItsOwn ? ('virtual-service' as const) : settings.checkPath,
        id: newId(now),
        virtualServiceId: service.id,
        tags: tags ?? [],
      };
      return [tx.create(RealServerEntity, row)];
    });
  }
}
