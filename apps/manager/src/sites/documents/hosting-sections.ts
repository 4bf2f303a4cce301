import { isIPv6 } from 'node:net';
import {
  type DocumentSections,
  type ExternalQuotas,
  type KeptStore,
  MAIL_QUEUE_OWNER,
  type MountedStore,
  type OutsideCopy,
  type ServedMailRelay,
  type ServedSite,
  SITE_PEERS_MAX,
  type SiteCopy,
  type SitesSection,
  type StoreDirectory,
  toServedSettings,
} from '#libs/contracts';
import { isInNetwork } from '#libs/domain';
import { pickSiteSettings } from '#libs/kinds';
import { servedNames } from '#libs/sites';
import { findPrivateAddress, isOnPrivateNetwork } from '../../fleet/cluster/private-network.js';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { usesAutomaticHttps } from '../../https/model/automatic-certificate.js';
import { isCopied, isPaused, type SiteCopyRow, type SiteMove } from '../../storage/model/site-move.js';
import type { SiteEntity } from '../model/site.entity.js';
import { applyRestoreHolds, type RestoreHold } from '../model/restore-holds.js';
import { selectNodeLimits } from '../model/site-totals.js';
import { isOn, hostNodeIdOf, livingReplica } from '../../storage/model/replica.js';
import type { StoreEntity } from '../../storage/model/store.entity.js';
import type { StoreUser } from '../../storage/stores/store-users.js';
import { choosePurgePeers } from './purge-peers.js';
import { asCopyOn, mountsOwnExport, replicaSection } from './replica-sections.js';
import { listHeldSiteIds, type Recovery } from '../../node-recovery/model/recovery.js';

/** The directory of a purged site, which may still exist on its store. */
export interface PurgedDirectory {
  readonly storeId: string;
  readonly name: string;
  readonly uid: number;
}

/** The moves in progress, and the copies that sites have on stores other than their own. */
export interface MovesView {
  readonly moves: readonly SiteMove[];
  readonly copies: readonly SiteCopyRow[];
}
const NO_MOVES: MovesView = { moves: [], copies: [] };

/** A site with the fields that the objects which it owns add to its entry in the section `sites`. */
export type DocumentSite = SiteEntity & { ownedFields?: Partial<ServedSite> };

/** All desired state of hosting. */
export interface HostingView {
  readonly stores: readonly StoreEntity[];
  readonly users?: readonly StoreUser[];
  readonly sites: readonly DocumentSite[];
  readonly purged: readonly PurgedDirectory[];
  readonly machines: readonly ViewedMachine[];
  /** The virtual IPs and the quorum IP. These addresses move between nodes, so they do not identify a node. */
  readonly borrowed: ReadonlySet<string>;
  /** Identifies the private network. Absent with one network. */
  readonly privateIp?: string | undefined;
  /** Absent if there are no moves or copies. */
  readonly moving?: MovesView;
  readonly recoveries?: readonly Recovery[];
  /** The sites that a restore has stopped, by id. */
  readonly restoreHolds?: ReadonlyMap<string, RestoreHold>;
  readonly mailRelay?: ServedMailRelay | undefined;
  readonly mailQueue?: { readonly storeId: string; readonly uid: number } | undefined;
  /** Null or absent if no certificate authority is enabled. */
  readonly acmeThumbprint?: string | null;
}

/** Builds the store and site sections of each node's configuration document. */
export function hostingSections(view: HostingView): Map<string, DocumentSections> {
  const { stores, machines } = view;
  if (stores.length === 0) return new Map();
  const heldIds = listHeldSiteIds(view.recoveries ?? []);
  const served = servedSites(view).map((site) => (heldIds.has(site.id) ? holdForRecovery(site) : site));
  const [quotaNodeId, externalQuotas] = [chooseQuotaNode(machines)?.id, listExternalQuotas(view)];
  return new Map(
    machines.map((machine): [string, DocumentSections] => {
      const kept = stores.filter((store) => store.kind === 'machine' && isOn(store, machine.id));
      const used = stores.filter((store) => usesStore(machine, store, view));
      const isServer = machine.roles.includes('app-server');
      const [copies, outsideCopies] = [siteCopies(machine, view), copiesOutside(machine, view)];
      return [
        machine.id,
        {
          ...(kept.length === 0
            ? {}
            : { stores: kept.map((store) => asCopyOn(machine.id, keptStore(store, view), store)) }),
          ...replicaSection(machine, kept, machines, used),
          ...(used.length > 0 ? { mounts: used.flatMap((store) => mountedStore(store, machine, view)) } : {}),
          ...(isServer
            ? {
                sites: sitesSectionOf(machine, applyRestoreHolds(served, view.restoreHolds, machine.messages), view),
              }
            : {}),
          ...(copies.length === 0 ? {} : { copies }),
          ...(outsideCopies.length === 0 ? {} : { outsideCopies }),
          ...(machine.id === quotaNodeId && externalQuotas.length > 0 ? { externalQuotas } : {}),
        },
      ];
    }),
  );
}

/** As during a move, the site runs no PHP and no cron job, accepts no upload, and its mail waits. */
const holdForRecovery = (site: ServedSite): ServedSite => ({
  ...site,
  ...(site.state === 'suspended' ? { isMoving: true } : { state: 'paused' }),
  awaitsRecovery: true,
});

/** Only one node sets the quotas, because two nodes with different revisions would undo each other's work. */
function chooseQuotaNode(machines: readonly ViewedMachine[]): ViewedMachine | undefined {
  const servers = machines.filter(({ roles }) => roles.includes('app-server'));
  const able = servers.filter(({ sections }) => sections?.includes('externalQuotas'));
  return able.find(({ isInMaintenance }) => !isInMaintenance) ?? able[0] ?? servers[0];
}

const listExternalQuotas = ({ stores, sites }: HostingView): ExternalQuotas[] =>
  stores.flatMap(({ id, name, servers, quotaPath: path }) => {
    if (!path || !servers) return [];
    const folders = sites.filter(({ storeId, state }) => storeId === id && state !== 'archived').map(siteDirectory);
    return [{ id, name, servers, path, folders }];
  });

function sitesSectionOf(machine: ViewedMachine, served: ServedSite[], view: HostingView): SitesSection {
  const { stores, machines, borrowed, mailRelay } = view;
  const purgePeers = served.some(({ usesPageCache }) => usesPageCache === true)
    ? choosePurgePeers(machine, machines, (peer) => nearestFirst(peer, machine, borrowed))
    : [];
  const section = {
    served,
    ...(mailRelay === undefined ? {} : { mailRelay }),
    ...(purgePeers.length === 0 ? {} : { purgePeers }),
  };
  if (stores.length === 1) return section;
  const peerAddresses = machines
    .filter(({ id, roles }) => id !== machine.id && roles.includes('app-server'))
    .slice(0, SITE_PEERS_MAX)
    .flatMap((peer) => nearestFirst(peer, machine, borrowed).slice(0, 1));
  return { ...section, peerAddresses };
}

const usesStore = ({ id, roles }: ViewedMachine, { name }: StoreEntity, { users = [] }: HostingView): boolean =>
  roles.includes('app-server') || users.some(({ nodeId, store }) => nodeId === id && store === name);

function keptStore(store: StoreEntity, view: HostingView): KeptStore {
  const { sites, purged, machines, borrowed, moving = NO_MOVES } = view;
  const { id, name, fsid, device, sizeBytes } = store;
  const clients = machines
    .filter((machine) => !isOn(store, machine.id) || (usesStore(machine, store, view) && mountsOwnExport(store)))
    .filter((machine) => usesStore(machine, store, view) || machine.roles.includes('storage'))
    .flatMap((machine) => ownAddresses(machine, borrowed).map((address) => ({ address, isStore: false })));
  const lostNames = new Set(view.recoveries?.find((one) => one.id === id)?.items.map((item) => item.name));
  const gone = [
    ...purged.filter(({ storeId }) => storeId === id).map(({ name: folder, uid }) => ({ name: folder, uid })),
    ...moving.copies.filter(({ storeId, state }) => storeId === id && state === 'released').map(releasedDirectory),
  ];
  return {
    id,
    name,
    fsid: fsid ?? 0,
    clients,
    backing: device === null ? { kind: 'image', sizeBytes: sizeBytes ?? 0 } : { kind: 'device', path: device },
    folders: [
      ...sites.filter(({ storeId }) => storeId === id).map(siteDirectory),
      ...copiedDirectories(store, view),
      ...(view.mailQueue?.storeId === id ? [queueDirectory(view.mailQueue.uid)] : []),
    ].map((folder) => (lostNames.has(folder.name) ? { ...folder, awaitsRecovery: true } : folder)),
    ...(gone.length === 0 ? {} : { purged: gone }),
  };
}

/** Only a copy that its site has left has an `until`. The copy of an unfinished move is deleted without a check. */
const releasedDirectory = ({ name, uid, since, until }: SiteCopyRow): NonNullable<KeptStore['purged']>[number] => ({
  name,
  uid,
  ...(until !== null ? { movedAt: since.toISOString() } : {}),
});

/** A flood of mail that cannot be delivered must not take the space of the sites. */
const QUEUE_QUOTA_BYTES = 4 * 2 ** 30;

const queueDirectory = (uid: number): StoreDirectory => ({
  name: MAIL_QUEUE_OWNER,
  uid,
  quotaBytes: QUEUE_QUOTA_BYTES,
  quotaFiles: 0,
  state: 'present',
});

/** Lists the directories on this store that are copies of sites from other stores. */
function copiedDirectories({ id }: StoreEntity, { sites, stores, moving = NO_MOVES }: HostingView): StoreDirectory[] {
  const storeNodes = new Map(stores.map((store) => [store.id, hostNodeIdOf(store)]));
  return moving.copies
    .filter(({ storeId, state }) => storeId === id && state !== 'released')
    .map(({ name, uid, state }): StoreDirectory => {
      const { quotaBytes = 0, quotaFiles = 0 } = sites.find((site) => site.name === name) ?? {};
      const move = moving.moves.find((one) => one.name === name && one.toStore === id && isCopied(one.phase));
      const machineId = move === undefined ? null : (storeNodes.get(move.fromStore) ?? null);
      return {
        name,
        uid,
        quotaBytes,
        quotaFiles,
        state: 'present',
        isCopy: true,
        ...(state === 'kept' ? { isOldCopy: true } : {}),
        ...(move === undefined || machineId === null ? {} : { arrival: { copyId: move.id, machineId } }),
      };
    });
}

/** Lists the sites that a node copies from the stores that it hosts. */
function siteCopies(
  machine: ViewedMachine,
  { stores, machines, borrowed, moving = NO_MOVES }: HostingView,
): SiteCopy[] {
  return moving.moves.flatMap(({ id, name, uid, fromStore, toStore, phase, attempt }): SiteCopy[] => {
    const [from, to] = [fromStore, toStore].map((storeId) => stores.find((store) => store.id === storeId));
    const receiver = machines.find((other) => other.id === hostNodeIdOf(to));
    if (
      !isCopied(phase) ||
      from === undefined ||
      hostNodeIdOf(from) !== machine.id ||
      to === undefined ||
      receiver === undefined
    )
      return [];
    const copy = { id, site: name, uid, from: from.name, lastRound: phase === 'finishing' ? attempt : 0 };
    if (receiver.id === machine.id) return [{ ...copy, to: { kind: 'own', store: to.name } }];
    const addresses = nearestFirst(receiver, machine, borrowed);
    const { id: machineId, agentPort: port } = receiver;
    return addresses.length === 0 ? [] : [{ ...copy, to: { kind: 'machine', machineId, addresses, port } }];
  });
}

/** Lists the sites that a node copies to or from an external NFS server. */
function copiesOutside({ id: machineId }: ViewedMachine, { stores, moving = NO_MOVES }: HostingView): OutsideCopy[] {
  return moving.moves.flatMap(({ id, name, uid, copierId, fromStore, toStore, phase, attempt }): OutsideCopy[] => {
    const [from, to] = [fromStore, toStore].map((storeId) => stores.find((store) => store.id === storeId));
    if (copierId !== machineId || !isCopied(phase) || from === undefined || to === undefined) return [];
    const isToOutside = to.kind === 'external';
    const lastRound = phase === 'finishing' ? attempt : 0;
    return [{ id, site: name, uid, from: from.name, to: to.name, isToOutside, lastRound }];
  });
}

/** Returns an empty list if no node hosts the store any more. */
function mountedStore(store: StoreEntity, machine: ViewedMachine, view: HostingView): MountedStore[] {
  const { id, name, fsid } = store;
  if (store.kind === 'external') {
    const { servers, path, nfsVersion } = store;
    return [
      {
        id,
        name,
        source: { kind: 'nfs', servers: servers ?? [], path: path ?? '/', version: nfsVersion ?? '4.2', fsid },
      },
    ];
  }
  const source = { kind: 'nfs', path: `/${name}`, fsid, ...formerServers(store, machine, view) } as const;
  const replica = livingReplica(store);
  if (replica !== null)
    return [{ id, name, source: { ...source, servers: [replica.address], version: '4.1', isFloating: true } }];
  if (store.nodeId === machine.id && !mountsOwnExport(store)) return [{ id, name, source: { kind: 'own' } }];
  const storeNode = view.machines.find((other) => other.id === store.nodeId);
  const servers = storeNode === undefined ? [] : nearestFirst(storeNode, machine, view.borrowed);
  if (storeNode === undefined || servers.length === 0) return [];
  const privateAddress = findPrivateAddress(storeNode, view.privateIp) ?? '';
  if (servers.length === 1 || !servers.includes(privateAddress) || !isOnPrivateNetwork(machine, view.privateIp))
    return [{ id, name, source: { ...source, servers, version: '4.2' } }];
  // Offer only the private address. A node tries the addresses in turn, and would mount over the public network if the
  // NFS server came up just after the private attempt had failed.
  const mounted = [...new Set([...servers, ...(source.formerServers ?? [])])].slice(0, SERVERS_MAX);
  return [{ id, name, source: { ...source, servers: [privateAddress], formerServers: mounted, version: '4.2' } }];
}

function formerServers(
  { replica }: StoreEntity,
  client: ViewedMachine,
  view: HostingView,
): { formerServers?: string[] } {
  if (!replica) return {};
  const first = view.machines.find(({ id }) => id === replica.copies[0].nodeId);
  return { formerServers: first === undefined ? [] : nearestFirst(first, client, view.borrowed) };
}

const SERVERS_MAX = 16;

/** Lists the addresses of the store's node, starting with those that share a network with the client. */
function nearestFirst(storeNode: ViewedMachine, client: ViewedMachine, borrowed: ReadonlySet<string>): string[] {
  const addresses = ownAddresses(storeNode, borrowed);
  const own = client.addresses.filter(({ address }) => !borrowed.has(address));
  const isNear = (address: string): boolean => own.some((one) => isInNetwork(address, one.address, one.prefixLength));
  return [...addresses.filter(isNear), ...addresses.filter((address) => !isNear(address))].slice(0, SERVERS_MAX);
}

/**
 * Returns the addresses that identify a node. Link-local addresses are left out, because they cannot be used without
 * naming an interface.
 */
const ownAddresses = ({ addresses }: ViewedMachine, borrowed: ReadonlySet<string>): string[] =>
  addresses
    .map(({ address }) => address)
    .filter((address) => !borrowed.has(address) && !(isIPv6(address) && /^fe[89ab]/i.test(address)));

const servedSites = ({ sites, stores, moving = NO_MOVES, acmeThumbprint = null }: HostingView): ServedSite[] => {
  const moves = new Map(moving.moves.map((move) => [move.siteId, move]));
  const storesById = new Map(stores.map((store) => [store.id, store]));
  const served: ServedSite[] = [];
  for (const site of sites) {
    if (site.state === 'archived') continue;
    const move = moves.get(site.id);
    const state = move !== undefined && site.state === 'active' && isPaused(move.phase) ? 'paused' : site.state;
    const store = storesById.get(move?.phase === 'switching' ? move.toStore : site.storeId);
    const entry = servedSite(site, state, store?.name ?? '', store?.kind === 'external');
    const whole = acmeThumbprint !== null && usesAutomaticHttps(site) ? withThumbprint(entry, acmeThumbprint) : entry;
    served.push(
      state === 'suspended' && move !== undefined && isPaused(move.phase) ? { ...whole, isMoving: true } : whole,
    );
  }
  return served;
};

// An unchanged site gets the same entries as before, so that they are not hashed and compared again.
const servedEntries = new WeakMap<DocumentSite, ServedSite>();
const directoryEntries = new WeakMap<DocumentSite, StoreDirectory>();

function servedSite(site: DocumentSite, state: ServedSite['state'], store: string, isOutside: boolean): ServedSite {
  const known = servedEntries.get(site);
  if (known?.state === state && known.store === store && (known.isOutside ?? false) === isOutside) return known;
  const { id, name, uid, domains, php, certificate, certificateKey } = site;
  const isSecure = certificate !== null && certificateKey !== null;
  const entry: ServedSite = {
    ...site.ownedFields,
    id,
    user: name,
    uid,
    ...(site.accountId === null ? {} : { accountId: site.accountId }),
    store,
    domains: servedNames(domains),
    state,
    // A cached page would skip the address rules in the site's .htaccess files.
    ...toServedSettings(site.usesApache ? { ...pickSiteSettings(site), usesPageCache: false } : site),
    php,
    ...(site.hasShortTags ? { hasShortTags: true } : {}),
    ...(Object.keys(site.phpSettings).length === 0 ? {} : { phpSettings: site.phpSettings }),
    ...(Object.keys(selectNodeLimits(site.limits)).length === 0 ? {} : { limits: selectNodeLimits(site.limits) }),
    ...(Object.keys(site.requestSettings).length === 0 ? {} : { requestSettings: site.requestSettings }),
    ...(isOutside ? { isOutside } : {}),
    ...cacheFieldsOf(site),
    tls: isSecure
      ? { certificatePem: certificate, keyPem: certificateKey, redirect: site.redirectsToHttps }
      : (site.ownedFields?.tls ?? null),
  };
  servedEntries.set(site, entry);
  return entry;
}

function cacheFieldsOf(site: DocumentSite): Partial<ServedSite> {
  const { formerStore, pagesPurgedAt, phpRestartedAt, processesEndedAt } = site;
  return {
    ...(formerStore ? { formerStore } : {}),
    ...(pagesPurgedAt ? { pagesPurgedAt: pagesPurgedAt.toISOString() } : {}),
    ...(phpRestartedAt ? { phpRestartedAt: phpRestartedAt.toISOString() } : {}),
    ...(processesEndedAt ? { processesEndedAt: processesEndedAt.toISOString() } : {}),
  };
}

const answeringEntries = new WeakMap<ServedSite, ServedSite>();

function withThumbprint(entry: ServedSite, acmeThumbprint: string): ServedSite {
  const known = answeringEntries.get(entry);
  const answering = known?.acmeThumbprint === acmeThumbprint ? known : { ...entry, acmeThumbprint };
  answeringEntries.set(entry, answering);
  return answering;
}

function siteDirectory(site: DocumentSite): StoreDirectory {
  const known = directoryEntries.get(site);
  if (known !== undefined) return known;
  const { name, uid, quotaBytes, quotaFiles, state } = site;
  const entry: StoreDirectory = { name, uid, quotaBytes, quotaFiles, state: state === 'archived' ? state : 'present' };
  if (site.ownedFields?.hasMailboxes === true) entry.hasMailboxes = true;
  directoryEntries.set(site, entry);
  return entry;
}
