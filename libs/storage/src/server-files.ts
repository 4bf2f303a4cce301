import type { KeptStore } from '#libs/contracts';
import { EXPORT_ROOT, exportPath, keptAt } from './places.js';

export const EXPORTS_FILE = '/etc/exports.d/directorate.exports';
export const SETTINGS_FILE = '/etc/nfs.conf.d/directorate.conf';
// released-wording: any change to the settings file restarts the NFS server.
const HEAD = "# Written by Directorate's node agent, and written anew when somebody changes it.\n";

export const NFS_PORT = 2049;
/** A client that can reach the server renews its lease within this time. */
export const NFS_LEASE_SECONDS = 15;

/**
 * The settings of the NFS server (nfs.conf(5)). `rootdir` is set because a node's root file system may not be
 * exportable, and then nothing under it could be mounted. Serving only version 4 needs no additional ports.
 */
export const SERVER_SETTINGS = `${HEAD}[exports]
rootdir=${EXPORT_ROOT}
[nfsd]
vers3=n
vers4=y
vers4.0=n
vers4.1=y
vers4.2=y
threads=16
grace-time=15
lease-time=${NFS_LEASE_SECONDS}
`;

/** The directory in which a replicated store's NFS server records its clients. */
export const clientRecordsOf = (store: string): string => `${keptAt(store)}/.nfs-clients`;

/**
 * Returns the NFS server settings for a store. For a replicated store, the server listens only on the floating address,
 * which the gate guards. The list of clients that may reclaim locks is kept on the store, so that the list fails over
 * too.
 */
export const serverSettings = (store: KeptStore | undefined): string =>
  store?.floatingAddress === undefined
    ? SERVER_SETTINGS
    : `${SERVER_SETTINGS}host=${store.floatingAddress}\n[nfsdcld]\nstoragedir=${clientRecordsOf(store.name)}\n`;

const optionsOf = (store: KeptStore, isStore: boolean): string =>
  `rw,sync,no_subtree_check,${isStore ? 'no_root_squash' : 'root_squash'},sec=sys,fsid=${store.fsid}`;

/** Renders an exports(5) file with one line per store, listing each client by address. */
export function renderExports(stores: readonly KeptStore[]): string {
  const lines = stores
    .filter(({ clients }) => clients.length > 0)
    .map((store) =>
      [
        exportPath(store.name),
        ...store.clients.map(({ address, isStore }) => `${address}(${optionsOf(store, isStore)})`),
      ].join(' '),
    );
  return `${HEAD}${lines.map((line) => `${line}\n`).join('')}`;
}

/** Lists the paths in an exports(5) file, ignoring comments and blank lines. */
export function exportedPaths(text: string): string[] {
  return text
    .replaceAll('\\\n', ' ')
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim())
    .filter((line) => line !== '')
    .map((line) => /^"([^"]*)"/.exec(line)?.[1] ?? line.split(/\s/)[0] ?? '');
}

/** Parses the table of exportfs(8) into the active exports, each as `/path client`. */
export function parseExportTable(text: string): string[] {
  return text.split('\n').flatMap((line) => {
    const [path, client] = line.split('\t');
    return path === undefined || client === undefined ? [] : [`${path} ${client.replace(/\(.*/, '')}`];
  });
}

/** The host name of a store's NFS server, which is the same on every node. */
export const serverNameOf = ({ fsid }: KeptStore): string => `store-${fsid}`;
