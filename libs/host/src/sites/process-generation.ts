import { readdirSync, readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import type { ProcessGeneration } from './site-port.js';

const PROCESSES_AT_ONCE = 200;
/** A site's Apache has the group www-data, which no other process of the site can get. */
const IS_APACHE = /^Name:\tapache2$[^]*^Groups:\t33 $/m;
/** The arguments with which bubblewrap starts anything but Apache. */
const SANDBOX_USER = /\0--reuid=(\d+)\0--regid=\1\0--clear-groups\0/;

interface Member {
  readonly pid: string;
  readonly uid: number;
  /** Distinguishes the process from a later one with the same pid. */
  readonly startTime: string;
  readonly isPhp: boolean;
}

/**
 * Finds the processes of these users, and the first process of each of their sandboxes. When that one is killed, the
 * kernel kills all others in the sandbox, also those that start later or that keep forking to evade a search.
 */
export async function findProcessGeneration(uids: ReadonlySet<number>): Promise<ProcessGeneration> {
  const members: Member[] = [];
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  for (const [index, pid] of pids.entries()) {
    if (index % PROCESSES_AT_ONCE === 0) await setImmediate();
    const status = readProc(pid, 'status');
    const uid = findSiteUid(pid, status);
    const startTime = uids.has(uid) ? readStartTime(pid) : null;
    if (startTime !== null) members.push({ pid, uid, startTime, isPhp: /^Name:\tphp-fpm/m.test(status) });
  }
  const listLiving = (): Member[] => members.filter(({ pid, startTime }) => readStartTime(pid) === startTime);
  return {
    letPhpEnd: () => {
      for (const member of listLiving()) if (member.isPhp) send(member, 'SIGQUIT');
    },
    hasPhp: () => listLiving().some(({ isPhp }) => isPhp),
    kill: () => {
      for (const member of listLiving()) send(member, 'SIGKILL');
    },
    listLivingUids: () => new Set(listLiving().map(({ uid }) => uid)),
  };
}

/** Returns NaN for the node's own servers, and for the processes of no site. */
function findSiteUid(pid: string, status: string): number {
  const [, real, effective] = /^Uid:\t(\d+)\t(\d+)/m.exec(status) ?? [];
  if (IS_APACHE.test(status)) return Number.NaN;
  if (real !== '0') return Number(effective);
  if (/^Name:\tbwrap$[^]*^NSpid:[\t\d]*\d\t1$/m.test(status))
    return Number(SANDBOX_USER.exec(readProc(pid, 'cmdline'))?.[1]);
  // Dovecot's delivery processes only borrow a site's uid.
  return /^Name:\t(lmtp|quota-status)$/m.test(status) ? Number.NaN : Number(effective);
}

/** Returns null if the process has exited. One whose main thread has exited looks like a zombie, but goes on. */
function readStartTime(pid: string): string | null {
  const stat = readProc(pid, 'stat');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const [state, threads, startTime = null] = [fields[0], fields[17], fields[19]];
  return (state === 'Z' || state === 'X') && Number(threads) <= 1 ? null : startTime;
}

function readProc(pid: string, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'latin1');
  } catch {
    return '';
  }
}

function send({ pid }: Member, signal: 'SIGQUIT' | 'SIGKILL'): void {
  try {
    process.kill(Number(pid), signal);
  } catch {
    // The process has just exited.
  }
}
