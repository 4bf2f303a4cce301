import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { MailPlan } from '#libs/mail';
import { asSiteUser } from '../shared/site-user.js';

const MEASURE_MS = 25_000;
/** Besides the message, a delivery writes Dovecot's indexes and lock files. */
const RESERVE = { bytes: 256 * 1024, files: 10 };

/**
 * Returns how many bytes fit into each directory that can be measured, within its project quota if it has one. Another
 * process asks, because a store that hangs would block a thread of the agent.
 */
export async function measureFreeBytes(uid: number, directories: readonly string[]): Promise<Map<string, number>> {
  let printed = '';
  await asSiteUser(uid)('/usr/bin/xargs', ['-0', '-r', '/usr/bin/stat', '-f', '-c', '%a %S %c %d %n'], {
    input: Readable.from([directories.join('\0')]),
    output: async (stream) => void (printed = await text(stream)),
    signal: AbortSignal.timeout(MEASURE_MS),
  }).catch((error: unknown) => {
    // The directory of a new site may not exist yet.
    if (printed === '') throw error;
  });
  const free = new Map<string, number>();
  for (const [, blocks, blockBytes, files, freeFiles, path = ''] of printed.matchAll(
    /^(\d+) (\d+) (\d+) (\d+) (.+)/gm,
  )) {
    // File systems without a limit on files report a total of 0.
    const isOutOfFiles = Number(files) > 0 && Number(freeFiles) < RESERVE.files;
    free.set(path, isOutOfFiles ? 0 : Number(blocks) * Number(blockBytes));
  }
  return free;
}

/** Names the sites that have no space left once the mail in the queue is counted. `queuedBytes` is by domain. */
export async function findFullSites(
  { service, domains }: MailPlan,
  queuedBytes: ReadonlyMap<string, number>,
): Promise<string[]> {
  const receiving = domains.filter(({ acceptsMail, site }) => acceptsMail && !site.isOnHold);
  const free = await measureFreeBytes(service.queueUid, [...new Set(receiving.map(({ site }) => site.directory))]);
  const full = new Set<string>();
  for (const { domain, site } of receiving) {
    const leftBytes = (free.get(site.directory) ?? Infinity) - (queuedBytes.get(domain) ?? 0);
    free.set(site.directory, leftBytes);
    if (leftBytes < RESERVE.bytes) full.add(site.name);
  }
  return [...full];
}
