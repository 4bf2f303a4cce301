import { readdirSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { DomainError, messageOf } from '#libs/errors';

const isMissing = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOENT';

/** Splits a sysctl name into path segments. A device name can contain dots, but the other segments cannot. */
function partsOf(name: string): string[] {
  const match = /^(net\.ipv[46]\.(?:conf|neigh))\.([A-Za-z0-9._*-]+)\.([a-z0-9_]+)$/.exec(name);
  const parts = match === null ? name.split('.') : [...(match[1] ?? '').split('.'), match[2] ?? '', match[3] ?? ''];
  if (parts.every((part) => /^([A-Za-z0-9._-]+|\*)$/.test(part) && part !== '..' && part !== '.')) return parts;
  throw new DomainError('invalid-input', `${JSON.stringify(name)} is not the name of a kernel setting.`);
}

/** `net.ipv4.conf.eth0.10.rp_filter` → `/proc/sys/net/ipv4/conf/eth0.10/rp_filter`; proc_sys(5). */
export const settingPath = (name: string): string => `/proc/sys/${partsOf(name).join('/')}`;

/** Expands a pattern in which `*` matches any device, including `all` and `default`. */
function expand(pattern: string): string[] {
  const parts = partsOf(pattern);
  const star = parts.indexOf('*');
  if (star === -1) return [pattern];
  const directory = `/proc/sys/${parts.slice(0, star).join('/')}`;
  // A device with an unusual name must not make the settings of all other devices unreadable.
  return namesIn(directory)
    .filter((device) => /^[A-Za-z0-9._-]+$/.test(device))
    .map((device) => parts.with(star, device).join('.'));
}

function namesIn(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch (error) {
    if (isMissing(error)) return [];
    throw error;
  }
}

/**
 * Returns the value of a setting, or null if it does not exist. The read is synchronous because the kernel answers from
 * memory, and the thread pool would use seven times as much CPU.
 */
export function readSetting(name: string): string | null {
  try {
    return readFileSync(settingPath(name), 'utf8').trim();
  } catch (error) {
    if (isMissing(error)) return null;
    throw error;
  }
}

/** False if the kernel was booted with `ipv6.disable=1`. Such a kernel refuses IPv6 sockets and IPv6 rules. */
export const hasKernelIpv6 = (): boolean => readSetting('net.ipv6.conf.all.disable_ipv6') !== null;

/** Returns the values of all existing settings that match the patterns. */
export function readSettings(patterns: readonly string[]): Record<string, string> {
  const names = new Set(patterns.flatMap(expand));
  return Object.fromEntries(
    [...names].flatMap((name) => {
      const value = readSetting(name);
      return value === null ? [] : [[name, value]];
    }),
  );
}

/** @throws DomainError `command-failed` with the kernel's answer. */
export async function writeSetting(name: string, value: string): Promise<void> {
  try {
    await writeFile(settingPath(name), value);
  } catch (cause) {
    const message = `The kernel setting ${name} cannot be set to ${value}: ${messageOf(cause)}.`;
    throw new DomainError('command-failed', message, { cause });
  }
}
