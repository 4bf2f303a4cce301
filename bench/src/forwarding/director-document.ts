import { ulid } from 'ulid';
import { type FailoverSection, type MachineState, MESSAGES_VERSION, poolPolicy, serviceHealth } from '#libs/contracts';
import type {
  ClusterView,
  ViewedMachine,
  ViewedVirtualService,
} from '../../../apps/manager/src/fleet/machine-documents/cluster-view.js';
import { buildMachineState } from '../../../apps/manager/src/fleet/machine-documents/machine-document.js';
import { derivePlans } from '../../../apps/manager/src/nodes/firewall/derive-plans.js';
import { DIRECTOR, MASQUERADED_SERVER, SERVER, type Service } from './services.js';

const FIRST_MARK = 0x4401_0000;
const MANAGER_PORTS = { apiPort: 7443, redisTlsPort: 7379, journalPort: 7380 };

const describeNode = (name: string, addresses: readonly string[]): ViewedMachine => ({
  id: ulid(),
  name,
  roles: ['director', 'app-server'],
  addresses: addresses.map((address) => ({ address, prefixLength: 24 })),
  agentPort: 7480,
  messages: MESSAGES_VERSION,
  isInMaintenance: false,
});
const OWN = describeNode('director', [DIRECTOR]);
const OTHER = describeNode('server', [SERVER, MASQUERADED_SERVER]);

function describeService({ address, ports, method, servers }: Service, index: number): ViewedVirtualService {
  const port = ports.length === 1 ? (ports[0] ?? 0) : 0;
  const ranges = ports.map((one) => ({ protocol: 'tcp' as const, from: one, to: one }));
  return {
    id: ulid(),
    name: `service-${index}`,
    ...(port === 0
      ? {
          key: { kind: 'firewall-mark', family: 'ipv4', mark: FIRST_MARK + index },
          packets: { addresses: [address], ports: ranges },
        }
      : { key: { kind: 'address', protocol: 'tcp', address, port } }),
    config: { scheduler: 'wlc', schedulerFlags: [], persistence: null, onePacket: false },
    health: serviceHealth.parse({}),
    pool: poolPolicy.parse({}),
    realServers: servers.map((server) => ({
      id: ulid(),
      nodeId: (server.address === DIRECTOR ? OWN : OTHER).id,
      address: server.address,
      port,
      config: {
        forwardingMethod: method,
        tunnel: method === 'tunneling' ? { type: 'ipip', port: 0, checksum: 'none' } : null,
        weight: server.weight,
        upperThreshold: 0,
        lowerThreshold: 0,
      },
      adminState: 'enabled',
      drainMode: 'graceful',
      agent: null,
    })),
    isEnabled: true,
    directorIds: null,
  };
}

/**
 * Lets the manager's code build the director's document for the cluster that needs the most rules: two servers that are
 * both directors and real servers, with automatic failover and the firewall.
 */
export function buildDirectorDocument(services: readonly Service[]): MachineState {
  const addresses = [...new Set(services.map(({ address }) => address))].map((address) => ({
    address,
    prefixLength: 24,
  }));
  const others = [{ name: OTHER.name, address: SERVER }];
  const failover: FailoverSection = {
    advertMilliseconds: 100,
    transport: 'unicast',
    isHeld: false,
    groups: [{ routerId: 51, addresses, isPreferred: true, ownAddress: DIRECTOR, others }],
  };
  const view: ClusterView = {
    clusterId: ulid(),
    epoch: 1,
    quorumIp: null,
    machines: [OWN, OTHER],
    virtualIps: addresses.map((one) => ({ ...one, preferredDirectorId: OWN.id })),
    floatingAddresses: new Set(addresses.map(({ address }) => address)),
    virtualServices: services.map(describeService),
    adoptions: { services: [], addresses: [] },
    settings: { cluster: {}, machines: new Map() },
    sections: new Map([[OWN.id, { failover }]]),
  };
  const plan = derivePlans(view, {
    settings: { enabled: true, panelSources: [], memberNetworks: [] },
    rules: [],
    managerPorts: MANAGER_PORTS,
    managerIds: new Set([OWN.id]),
    otherAddresses: [],
  }).get(OWN.id);
  if (plan === undefined) throw new Error('The manager derived no firewall for the director.');
  return { ...buildMachineState(OWN, view, 1), sections: { failover, firewall: { ...plan, knockTokens: [] } } };
}
