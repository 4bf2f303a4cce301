import type { KeptStore } from '#libs/contracts';
import { EXPORT_ROOT, exportPath, keptAt } from './places.js';

export const EXPORTS_FILE = '/etc/exports.d/directorate.exports';
export const SETTINGS_FILE = '/etc/nfs.conf.d/directorate.conf';
const HEAD = "# Written by Directorate's node agent, and written anew when somebody changes it.\n";

/**
 * Settings of the NFS server (nfs.conf(5)). `rootdir`: the root of a machine may be a file system that cannot be exported, and then nothing
 * below it can be mounted either. Version 4 alone needs no further ports.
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
lease-time=15
`;

/** A replicated store answers only behind its gate, and takes along the list of the clients that may reclaim their locks. */
export const serverSettings = (store: KeptStore | undefined): string =>
  store?.floatingAddress === undefined
    ? SERVER_SETTINGS
    : `${SERVER_SETTINGS}host=${store.floatingAddress}\n[nfsdcld]\nstoragedir=${keptAt(store.name)}/.nfs-clients\n`;

/** Stores that copy whole sites keep the rights of root here; of all others root is nobody. */
const optionsOf = (store: KeptStore, isStore: boolean): string =>
  `rw,sync,no_subtree_check,${isStore ? 'no_root_squash' : 'root_squash'},sec=sys,fsid=${store.fsid}`;

/** The file of exports(5): a line for each store, with each client by its address. */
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

/** The paths in a file of exports(5); comments and blank lines have none. */
export function exportedPaths(text: string): string[] {
  return text
    .replaceAll('\\\n', ' ')
    .split('\n')
    .map((line) => line.replace(/#.*/, '').trim())
    .filter((line) => line !== '')
    .map((line) => /^"([^"]*)"/.exec(line)?.[1] ?? line.split(/\s/)[0] ?? '');
}

/** What the server exports now, as `/path client`, from the table that exportfs(8) keeps. */
export function parseExportTable(text: string): string[] {
  return text.split('\n').flatMap((line) => {
    const [path, client] = line.split('\t');
    return path === undefined || client === undefined ? [] : [`${path} ${client.replace(/\(.*/, '')}`];
  });
}
