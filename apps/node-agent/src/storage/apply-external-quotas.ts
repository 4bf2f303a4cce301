import type { ExternalQuotas, ObservedStore, StoreDirectory } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { messageOf } from '#libs/errors';
import { RpcError, RquotaClient, type UserQuota } from '#libs/node-nfs';
import { quotaOf } from '#libs/storage';

interface QuotaOutcome {
  /** Null if all quotas are set. */
  readonly trouble: string | null;
  readonly folders: ObservedStore['folders'];
}

/** Sets each site's quota that differs on the server, and reads the usage. One site's failure does not stop the others. */
export async function applyExternalQuotas(store: ExternalQuotas, signal: AbortSignal): Promise<QuotaOutcome> {
  const folders: QuotaOutcome['folders'] = [];
  let trouble: string | null = null;
  let client: RquotaClient | undefined;
  try {
    client = await connectToAny(store.servers, signal);
    if (store.folders.length === 0) await readQuota(client, store.path, SITE_UIDS.first);
    for (const folder of store.folders) {
      signal.throwIfAborted();
      const seen = await readQuota(client, store.path, folder.uid);
      folders.push({ name: folder.name, usedBytes: seen.usedKib * 1024, usedFiles: seen.usedFiles });
      const failure = hasLimits(seen, folder) ? null : await setLimits(client, store.path, folder);
      trouble ??= failure;
    }
  } catch (error) {
    trouble =
      error instanceof RpcError
        ? `rpc.rquotad cannot be used: ${error.message}. Start rpcbind and rpc.rquotad on the NFS server, and allow the app servers to reach them.`
        : messageOf(error);
  } finally {
    client?.close();
  }
  return { trouble, folders };
}

async function connectToAny([first = '', ...others]: readonly string[], signal: AbortSignal): Promise<RquotaClient> {
  try {
    return await RquotaClient.connect(first);
  } catch (error) {
    if (others.length === 0 || signal.aborted) throw error;
    return connectToAny(others, signal);
  }
}

async function readQuota(client: RquotaClient, path: string, uid: number): Promise<UserQuota> {
  const seen = await client.readQuota(path, uid);
  if (seen !== null) return seen;
  throw new Error(`The NFS server has no user quotas at ${path}. Check the path, and mount it with usrquota there.`);
}

function hasLimits(seen: UserQuota, folder: StoreDirectory): boolean {
  const { limitKib, limitFiles } = quotaOf(folder);
  // XFS rounds a limit up to whole blocks, which have at most 64 KiB.
  const roundingKib = limitKib === 0 ? 0 : 63;
  return seen.limitFiles === limitFiles && seen.limitKib >= limitKib && seen.limitKib <= limitKib + roundingKib;
}

/** Returns why the limits could not be set, or null. */
async function setLimits(client: RquotaClient, path: string, folder: StoreDirectory): Promise<string | null> {
  const limits = quotaOf(folder);
  if (Math.max(limits.limitKib, limits.limitFiles) > RquotaClient.LIMIT_MAX)
    return `The quota of ${folder.name} is too large for rpc.rquotad. Choose less than 4 TiB, or no limit.`;
  try {
    await client.setLimits(path, folder.uid, limits);
  } catch (error) {
    if (!(error instanceof RpcError) || !['AUTH_FAILED', 'PROC_UNAVAIL'].includes(error.code)) throw error;
    return 'The NFS server refuses to set quotas. Start its rpc.rquotad with --setquota.';
  }
  if (hasLimits(await readQuota(client, path, folder.uid), folder)) return null;
  return `The NFS server did not store the quota of ${folder.name}. Check the log of rpc.rquotad there.`;
}
