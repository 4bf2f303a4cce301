import type { ServedSite } from '#libs/contracts';
import type { SitePort, UserProcess } from '#libs/host';
import { PHP_GRACE_SECONDS } from '#libs/sites';
import type { Clock } from '../shared/clock.js';
import { until } from '../shared/until.js';

const AFTER_KILL_SECONDS = 2;

/**
 * Waits until no process writes to these sites or runs as these users, and kills processes that do not exit. This is
 * needed because the files may be about to move to another store. `listSocketNames` names a site's PHP-FPM socket, which
 * gets no new requests while the site is paused. Returns the sites that may still be written to, by id.
 */
export async function endWriters(
  sites: readonly ServedSite[],
  users: readonly number[],
  {
    port,
    clock,
    listSocketNames,
  }: { readonly port: SitePort; readonly clock: Clock; readonly listSocketNames: (site: ServedSite) => string[] },
): Promise<ReadonlyMap<string, string>> {
  const uids = new Set([...sites.map(({ uid }) => uid), ...users]);
  if (uids.size === 0) return new Map();
  const paused = sites.filter(({ state }) => state === 'paused');
  const idle = new Set(paused.map(({ uid }) => uid));
  /**
   * The processes that existed when the request queue became empty. Workers that PHP-FPM starts in their place are
   * idle.
   */
  let busy: ReadonlySet<number> | null = null;
  const writers = async (): Promise<readonly UserProcess[]> => {
    const present = await port.processesOf(uids);
    // Apache only reads, and goes on serving the static files of a paused site.
    return present
      .filter(({ uid, isApache }) => isApache !== true || !idle.has(uid))
      .filter(({ pid, uid, isPhp }) => !isPhp || !idle.has(uid) || busy?.has(pid) !== false);
  };
  const isQuiet = async (): Promise<boolean> => {
    if (busy === null) {
      if (await port.hasQueuedConnections(paused.flatMap(listSocketNames))) return false;
      busy = new Set((await port.processesOf(uids)).map(({ pid }) => pid));
      if (busy.size === 0) return true;
      await port.letProgramsEnd(idle);
    }
    return (await writers()).length === 0;
  };
  if (await until(isQuiet, PHP_GRACE_SECONDS + 1, clock)) return new Map();
  await port.killAllOf(uids);
  if (await until(isQuiet, AFTER_KILL_SECONDS, clock)) return new Map();
  const left = new Map((await writers()).map(({ uid, pid }) => [uid, pid]));
  return new Map(
    sites
      .filter(({ uid }) => left.has(uid))
      .map(({ id, uid }) => [id, `its process ${left.get(uid) ?? ''} has not exited and may still be writing`]),
  );
}
