import { arch } from 'node:os';
import { VERSION } from '#libs/config';
import { JOIN_PROTOCOL_VERSION, type NodeFacts } from '#libs/contracts';
import type { NetworkPort } from '#libs/host';
import type { IdentityStore } from '../../identity/identity.store.js';
import type { MachineFacts } from '../../machine/machine-facts.js';
import type { Clock } from '../../shared/clock.js';

/** The facts that a manager asks for before it adds the node. */
export async function nodeFacts(
  machine: MachineFacts,
  identity: IdentityStore,
  network: NetworkPort,
  clock: Clock,
): Promise<NodeFacts> {
  const { links, addresses } = await network.observe([]);
  return {
    nodeId: identity.get().nodeId,
    hostname: machine.hostname,
    agentVersion: VERSION,
    protocolVersion: JOIN_PROTOCOL_VERSION,
    kernelRelease: machine.kernelRelease,
    osName: machine.osName,
    architecture: arch(),
    now: clock.now().toISOString(),
    memberOf: identity.member()?.clusterId ?? null,
    links: links
      .filter(({ name }) => /^[a-zA-Z0-9][a-zA-Z0-9._-]{0,14}$/.test(name))
      .slice(0, 256)
      .map(({ name, mac, mtu }) => ({
        device: name,
        mac,
        mtu,
        addresses: addresses
          .filter(({ device }) => device === name)
          .slice(0, 256)
          .map(({ address, prefixLength }) => ({ address, prefixLength })),
      })),
  };
}
