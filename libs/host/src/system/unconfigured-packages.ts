import { SpawnRunner } from '../command/spawn-runner.js';
import { DPKG_DATABASE, readDpkgStamp } from './dpkg-stamp.js';

/** The last word is the version that was last configured, so a package in the middle of an upgrade has one. */
const FORMAT = '--showformat=${Package} ${db:Status-Status} ${Config-Version}\\n';
const NEVER_CONFIGURED = /^\S+(?= (?:half-installed|unpacked|half-configured) $)/gm;

let last: { readonly stamp: string; readonly names: ReadonlySet<string> } | undefined;

/**
 * Lists the packages whose first installation is running or was interrupted. Their programs may exist already, but their
 * users and settings do not. dpkg is asked only if its database has changed.
 */
export async function listUnconfiguredPackages(database = DPKG_DATABASE): Promise<ReadonlySet<string>> {
  const stamp = readDpkgStamp(database);
  if (stamp === null) return new Set();
  if (last?.stamp !== stamp) {
    const query = { program: 'dpkg-query', args: [`--admindir=${database}`, '--show', FORMAT] };
    // A damaged database of dpkg must not stop the reports of a node.
    const result = await new SpawnRunner().run(query).catch(() => null);
    last = { stamp, names: new Set(result?.stdout.match(NEVER_CONFIGURED)) };
  }
  return last.names;
}
