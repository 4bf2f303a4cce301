import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type ApiClient, createApiClient, unwrap } from '#libs/api-client';
import type { ManagerConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { asOwnerOf, type Owner, readIfThere } from '#libs/installation';
import { token } from '../init/token.js';
import { withDatabase } from '../installation/database.js';
import { hasCluster } from '../platform/database/has-cluster.js';
import { fetchReadiness, ownApi } from '../installation/own-api.js';
import type { Site } from '../installation/site.js';
import { readLastLogLines, MANAGER_UNIT } from '../installation/units.js';
import type { Topology } from '../fleet/cluster/cluster.js';
import type { ClusterWish } from './questions.js';

const PATIENCE_MS = 300_000;
const POLL_MS = 300;
/** The audit log records setup's changes under this user name. Nobody can log in with it. */
const ACTOR = 'setup';

interface PresentCluster {
  readonly name: string | null;
  readonly topology: Topology | null;
  readonly quorumIp: string | null;
}

/**
 * Reads the cluster's settings from the database. Returns null if it is not set up yet or the database is unreachable.
 */
export async function presentCluster(config: ManagerConfig, owner: Owner): Promise<PresentCluster | null> {
  const read = withDatabase(config, owner, async (client) => {
    const statement = 'SELECT name, topology, quorum_ip AS "quorumIp" FROM cluster WHERE set_up_at IS NOT NULL';
    return (await client.query<PresentCluster>(statement)).rows[0] ?? null;
  });
  return read.catch(() => null);
}

/** Refuses to offer a manager that is in use as a standby, because the pair would replace its keys and data. */
export async function refuseClusterWithNodes(config: ManagerConfig, owner: Owner): Promise<void> {
  const hasNodes = await withDatabase(
    config,
    owner,
    async (client) => (await hasCluster(client)) && (await client.query('SELECT FROM machine LIMIT 1')).rows.length > 0,
  );
  if (!hasNodes) return;
  throw new DomainError('conflict', 'This host already manages a cluster with nodes, so it cannot become a standby.', {
    hint: 'Run "directorate-setup --standby" on a newly installed host.',
  });
}

/** Refuses a database that holds another cluster, because newly created keys would not match it. */
export async function refuseForeignCluster(config: ManagerConfig, owner: Owner): Promise<void> {
  const id = await withDatabase(config, owner, async (client) => {
    if (!(await hasCluster(client))) return null;
    return (await client.query<{ id: string }>('SELECT id FROM cluster')).rows[0]?.id ?? null;
  });
  const own = (await readIfThere(join(config.stateDir, 'pki', 'cluster-id')))?.trim();
  if (id === null || id === own) return;
  const keys = own === undefined ? 'this host does not have its keys' : `the keys here belong to ${own}`;
  throw new DomainError('conflict', `The database already contains the cluster ${id}, and ${keys}.`, {
    hint: `Copy that cluster's pki directory and secrets.key into ${config.stateDir}, or choose an empty database with --database-url.`,
  });
}

/** Waits until the local manager is active or on standby. After a timeout, throws with its last log lines. */
export async function untilServing(site: Site, config: ManagerConfig): Promise<'active' | 'standby'> {
  const deadline = Date.now() + PATIENCE_MS;
  for (;;) {
    const state = await fetchReadiness(config).catch(() => null);
    if (state?.status === 'ready') return 'active';
    if (state?.role === 'standby') return 'standby';
    if (Date.now() > deadline) {
      const words = await readLastLogLines(site, MANAGER_UNIT);
      throw new DomainError(
        'unavailable',
        `The manager is still not ready after five minutes.${words && `\n${words}`}`,
        {
          hint: 'Run directorate-manager doctor to find the cause. Then run setup again; it continues from here.',
        },
      );
    }
    await sleep(POLL_MS);
  }
}

/** Sets up the cluster through the public API. */
export function applyClusterSpec(config: ManagerConfig, owner: Owner, wish: ClusterWish, now: Date): Promise<void> {
  const { name, topology, quorumIp } = wish;
  return withOwnApi(config, owner, now, async (api) => {
    const { etag } = unwrap(await api.GET('/api/v1/cluster'));
    const answer = await api.PUT('/api/v1/cluster', {
      params: { header: { 'If-Match': etag, Prefer: 'wait=30' } },
      body: { name, spec: { topology, quorumIp } },
    });
    unwrap(answer);
  });
}

/** Uses the API of the local manager with a temporary token, which is deleted afterwards. */
export async function withOwnApi<T>(
  config: ManagerConfig,
  owner: Owner,
  now: Date,
  work: (api: ApiClient) => Promise<T>,
): Promise<T> {
  const { token: secret } = await asOwnerOf(owner, () => token(config, ACTOR, now));
  try {
    return await work(createApiClient({ ...(await ownApi(config)), token: secret, userAgent: 'directorate-setup' }));
  } finally {
    await withDatabase(config, owner, (client) =>
      client.query('DELETE FROM api_token USING app_user WHERE user_id = app_user.id AND app_user.name = $1', [ACTOR]),
    );
  }
}
