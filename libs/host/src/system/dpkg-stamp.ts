import { statSync } from 'node:fs';

export const DPKG_DATABASE = '/var/lib/dpkg';

/** Returns a text that changes whenever dpkg's database does, or null if the host has no such database. */
export function readDpkgStamp(database = DPKG_DATABASE): string | null {
  const times = ['status', 'updates'].map(
    (name) => statSync(`${database}/${name}`, { throwIfNoEntry: false })?.mtimeMs,
  );
  return times[0] === undefined ? null : [database, ...times].join();
}
