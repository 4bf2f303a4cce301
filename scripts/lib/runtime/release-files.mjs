// @ts-check
import { existsSync, readFileSync } from 'node:fs';
import http from 'node:http';
import { join, resolve } from 'node:path';
import { PROJECT, Refusal } from '../project.mjs';

export const CHECKSUMS = 'SHASUMS256.txt';
/** The checksums are small and are read first, so a firewall that drops packets does not hold up the build for long. */
const TIMEOUTS_MS = { checksums: 20_000, archive: 1_800_000 };

/**
 * @typedef {object} ReleaseFiles The published files of one release of Node.js.
 * @property {string} place
 * @property {(name: string) => Promise<Buffer | undefined>} read Returns undefined if the file is not there.
 */

/**
 * @param {string} source A directory or a URL. It has the files, or a subdirectory for each version as mirrors do.
 * @param {string} version
 * @returns {ReleaseFiles}
 */
export function openRelease(source, version) {
  if (!/^https?:\/\//i.test(source)) {
    const top = resolve(PROJECT, source);
    const place = existsSync(join(top, `v${version}`)) ? join(top, `v${version}`) : top;
    /** @param {string} path */
    const readIfThere = (path) => (existsSync(path) ? readFileSync(path) : undefined);
    return { place, read: async (name) => readIfThere(join(place, name)) };
  }
  if (/^\w+:\/\/[^/]*@/.test(source)) {
    throw new Refusal('The URL for Node.js must not contain a login. Download the files, and name their directory.');
  }
  const top = source.replace(/\/+$/, '');
  const place = top.endsWith(`/v${version}`) ? top : `${top}/v${version}`;
  return {
    place,
    read: (name) => download(`${place}/${name}`, name === CHECKSUMS ? TIMEOUTS_MS.checksums : TIMEOUTS_MS.archive),
  };
}

/** @type {(url: string, timeoutMs: number) => Promise<Buffer | undefined>} */
async function download(url, timeoutMs) {
  // Node.js before 25.4 cannot use a proxy.
  const restore = http.setGlobalProxyFromEnv?.();
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) });
    const body = Buffer.from(await response.arrayBuffer());
    if (response.status === 404) return undefined;
    if (!response.ok) throw new Error(`status ${response.status}`);
    return body;
  } catch (error) {
    const { message, cause } = /** @type {Error} */ (error);
    throw new Refusal(`${url} could not be downloaded (${(cause instanceof Error && cause.message) || message}).`);
  } finally {
    restore?.();
  }
}
