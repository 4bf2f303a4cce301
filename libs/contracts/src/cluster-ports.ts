import { z } from 'zod';
import { firewallNetwork } from './firewall.js';
import { port } from './values.js';

/** What an app server has to know of the whole cluster in order to keep its sites away from internal ports. */
export const clusterPortsSection = z.object({
  /** The addresses of all nodes and managers, including those that move between them. */
  addresses: z.array(firewallNetwork),
  /** The internal TCP ports that the admin can choose. The agent knows the others. */
  ports: z.array(port.min(1)),
});
export type ClusterPortsSection = z.infer<typeof clusterPortsSection>;
