import { counted } from '../counted.js';

/** English texts for the picture of the cluster. */
export const clusterMap = {
  title: 'Map',
  about: 'The nodes, their networks, and where each service is active or on standby.',
  empty: 'No nodes yet',
  addNode: 'Add node',
  nodes: 'Nodes',
  nodeCount: (count: number) => counted(count, 'node'),
  alike: (first: string, more: number) => `${first} and ${more} more`,
  addressCount: (count: number) => counted(count, 'address', 'addresses'),
  sections: { networks: 'Networks', serving: 'Services', data: 'Data', control: 'Cluster' },
  otherAddresses: 'Other addresses',
  virtualIps: (first: string, more: number) => `Virtual IP ${first}${more === 0 ? '' : ` and ${more} more`}`,
  realServers: 'Real servers',
  manager: 'Manager',
  voters: 'Voters',
  outside: 'Not on a node',
  places: {
    active: 'Active',
    standby: 'Standby',
    unready: 'Not ready',
    failed: 'Down',
    cut: 'No heartbeat',
    resting: 'In maintenance',
    unknown: 'Unknown',
  },
  inService: (up: number, all: number) => `${up} of ${all} active`,
  voting: 'Votes',
} as const;
