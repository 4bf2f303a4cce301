import { z } from 'zod';
import { firewallAddress, firewallNetwork } from './firewall.js';
import { port } from './values.js';

const openPorts = z.object({
  protocol: z.enum(['tcp', 'udp']),
  ports: z.array(z.object({ from: port.min(1), to: port.min(1) })),
  /** Empty means every address of the node. */
  destinations: z.array(firewallAddress),
});
export type OpenPorts = z.infer<typeof openPorts>;

/** What an app server has to know of the whole cluster in order to keep its sites away from internal ports. */
export const clusterPortsSection = z.object({
  /** The addresses of all nodes and managers, including those that move between them. */
  addresses: z.array(firewallNetwork),
  /** The internal TCP ports that the admin can choose. The agent knows the others. */
  ports: z.array(port.min(1)),
  /** The ports of this node that its sites may reach. Without this field, only the internal ports are closed. */
  open: z.array(openPorts).optional(),
});
export type ClusterPortsSection = z.infer<typeof clusterPortsSection>;
