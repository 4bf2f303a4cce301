import type { DocumentSections, MachineState } from '#libs/contracts';

type Sections = { [Name in keyof DocumentSections]-?: NonNullable<DocumentSections[Name]> };
/** Returns what remains of a section. `ownAddresses` are those of the node, which the original cluster does not use. */
type Rule<Section> = (section: Section, ownAddresses: readonly string[]) => Section | undefined;

const keep = <Section>(section: Section): Section => section;
const drop = (): undefined => undefined;

/** Keep a section only if nothing in it makes the node contact another host or take an address. */
const RULES: { readonly [Name in keyof Sections]: Rule<Sections[Name]> } = {
  rehearsal: keep,
  overlay: drop,
  firewall: keep,
  removedNodes: keep,
  stores: (stores) => stores.filter(({ floatingAddress }) => floatingAddress === undefined),
  storeReplica: drop,
  mounts: (mounts) => mounts.filter(({ source }) => source.kind === 'own'),
  databaseServers: (servers) => servers.filter(({ external, pair }) => external === null && pair === null),
  databaseSockets: (sockets, ownAddresses) => sockets.filter(({ host }) => ownAddresses.includes(host)),
  backupSchedule: keep,
  recoveries: keep,
  backupDestination: (destination) => ({ ...destination, isReadOnly: true }),
  sites: ({ served }) => ({
    served: served.filter(({ isOutside }) => isOutside !== true).map(({ cronJobs: _cronJobs, ...site }) => site),
  }),
  clusterPorts: (section, ownAddresses) => ({ ...section, addresses: [...ownAddresses] }),
  nat: drop,
  trustedProxies: keep,
  webTools: drop,
  copies: drop,
  outsideCopies: drop,
  externalQuotas: drop,
  uploads: keep,
  dns: ({ zones }, ownAddresses) => ({ zones, addresses: [...ownAddresses], transfers: null }),
  // The node's packet filter keeps mail for other servers in the queue.
  mail: (mail, ownAddresses) => {
    const address = ownAddresses.includes(mail.address) ? mail.address : ownAddresses.find((one) => !one.includes(':'));
    if (address === undefined) return undefined;
    return { ...mail, address, publicAddress: address, appServerAddresses: [address], relay: null };
  },
  singleMail: () => ({ prefixLength: null }),
  challenges: drop,
  sms: drop,
  hostMonitors: drop,
  failover: drop,
  addressProviders: drop,
  arbiter: drop,
  partnership: drop,
  managerPair: drop,
  writerRoles: drop,
  identityData: drop,
  identityStores: drop,
  lookout: drop,
};

const applyRule = <Name extends keyof Sections>(name: Name, section: Sections[Name], ownAddresses: readonly string[]) =>
  RULES[name](section, ownAddresses);

function isolateSections(sections: DocumentSections, ownAddresses: readonly string[]): DocumentSections {
  const entries = (Object.keys(RULES) as (keyof Sections)[]).flatMap((name) => {
    const remainder = sections[name] === undefined ? undefined : applyRule(name, sections[name], ownAddresses);
    return remainder === undefined ? [] : [[name, remainder] as const];
  });
  return Object.fromEntries(entries);
}

interface RehearsingNode {
  readonly addresses: readonly { readonly address: string }[];
  /** The sections that the node's agent knows. */
  readonly sections?: readonly string[];
}

/** Removes everything from a node's document with which a rehearsal could disturb the original cluster. */
export function isolateDocument(document: MachineState, node: RehearsingNode): MachineState {
  const { sections = {}, director, ...rest } = document;
  const isolated: MachineState = {
    ...rest,
    addresses: [],
    director: director && { virtualServices: [], adopted: [], settings: { ...director.settings, sync: [] } },
    realServer: [],
    services: [],
  };
  // Until the agent has reported that it can block the network, it must not run anything.
  if (node.sections?.includes('rehearsal') !== true) return { ...isolated, leftOut: ['rehearsal'] };
  const ownAddresses = node.addresses.map(({ address }) => address);
  return { ...isolated, sections: isolateSections({ ...sections, rehearsal: true }, ownAddresses) };
}
