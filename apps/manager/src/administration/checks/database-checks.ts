import { readFile } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type pg from 'pg';
import { type ManagerConfig, readPairOrder } from '#libs/config';
import { fault, type Finding, good, messageOf, warning } from '#libs/errors';
import { MIGRATIONS } from '../../../../../migrations/index.js';
import { IS_RESTORE_INTERRUPTED } from '../../platform/database/interrupted-restore.js';
import { withConnection } from '../../platform/database/one-connection.js';

const WHAT = 'PostgreSQL';
const CLOCK_SECONDS = 30;

interface Server {
  readonly version: string;
  readonly encoding: string;
  readonly free: number;
  readonly seconds: number;
  readonly hasCluster: boolean;
  readonly isInterrupted: boolean;
}

const SERVER = `
  SELECT current_setting('server_version') AS version, current_setting('server_encoding') AS encoding,
    current_setting('max_connections')::int - (SELECT count(*)::int FROM pg_stat_activity) AS free,
    extract(epoch FROM clock_timestamp())::float8 AS seconds, to_regclass('public.cluster') IS NOT NULL AS "hasCluster",
    ${IS_RESTORE_INTERRUPTED} AS "isInterrupted"`;

/** Checks PostgreSQL, and whether the cluster stored in it matches this host. */
export async function checkDatabase(config: ManagerConfig, now: Date): Promise<Finding[]> {
  try {
    return await withConnection(config, 'directorate-checks', async (client) => {
      const { rows } = await client.query<Server>(SERVER);
      const [server] = rows;
      if (server === undefined) throw new Error('PostgreSQL gave no answer');
      const findings = [...judgeServer(server, now)];
      if (server.hasCluster) findings.push(...(await checkCluster(client, config)));
      return findings;
    });
  } catch (error) {
    return [unreachable(config, messageOf(error))];
  }
}

function judgeServer({ version, encoding, free, seconds, hasCluster, isInterrupted }: Server, now: Date): Finding[] {
  const findings: Finding[] = [];
  if (isInterrupted) {
    findings.push(
      fault(WHAT, {
        found: 'a restore was interrupted',
        effect: 'The current database is incomplete. The previous one has been kept.',
        mend: 'directorate-manager restore --undo, or restore the file again',
      }),
    );
  } else if (!hasCluster) {
    const mend = 'directorate-manager setup, or restore a backup';
    findings.push(fault(WHAT, { found: 'the database is empty', effect: 'There is no cluster to manage.', mend }));
  }
  if (encoding !== 'UTF8') {
    const mend = 'Make a backup, recreate the database with ENCODING UTF8 TEMPLATE template0, and restore the backup.';
    findings.push(fault(WHAT, { found: `its encoding is ${encoding}`, effect: 'Some names cannot be stored.', mend }));
  }
  if (free < 10) {
    const mend = 'Raise max_connections in postgresql.conf and restart PostgreSQL.';
    findings.push(
      warning(WHAT, { found: `only ${free} connections are free`, effect: 'Requests may wait and fail.', mend }),
    );
  }
  const apart = Math.abs(seconds - now.getTime() / 1000);
  if (apart > CLOCK_SECONDS) {
    const mend = 'Synchronize both hosts with a time server.';
    const effect = 'A second manager may take over too early or too late.';
    findings.push(
      warning(WHAT, { found: `its clock differs from this host's by ${Math.round(apart)} s`, effect, mend }),
    );
  }
  return findings.length > 0 ? findings : [good(WHAT, `${version}, ${free} connections free`)];
}

interface Cluster {
  readonly id: string;
  readonly quorumIp: string | null;
  readonly epoch: number;
}

async function checkCluster(client: pg.Client, config: ManagerConfig): Promise<Finding[]> {
  const clusters = await client.query<Cluster>('SELECT id, quorum_ip AS "quorumIp", epoch FROM cluster');
  const changes = await client.query<{ name: string }>('SELECT name FROM schema_migration');
  const [cluster] = clusters.rows;
  if (cluster === undefined) return [];
  return [
    await checkIdentity(cluster, config),
    ...checkRelease(changes.rows.map(({ name }) => name)),
    ...checkQuorumIp(cluster, config),
    ...(await checkMovingAddresses(client)),
  ];
}

/** Only the running manager has the nodes' reports, so this repeats its alarm. */
async function checkMovingAddresses(client: pg.Client): Promise<Finding[]> {
  const { rows } = await client.query<{ message: string }>(
    `SELECT message FROM alarm WHERE code = 'address-immovable' AND cleared_at IS NULL`,
  );
  const effect = 'After a failover, clients may not reach the new holder.';
  return rows.map(({ message }) =>
    warning('Failover', { found: 'an address is not protected', effect, mend: message }),
  );
}

async function checkIdentity({ id }: Cluster, { stateDir }: ManagerConfig): Promise<Finding> {
  const own = (await readFile(join(stateDir, 'pki', 'cluster-id'), 'utf8').catch(() => 'none')).trim();
  if (own === id) return good('Cluster', id);
  return fault('Cluster', {
    found: `the database belongs to cluster ${id}, but the keys in ${stateDir} belong to ${own}`,
    effect: 'The manager does not start.',
    mend: 'Restore a backup of the right cluster, which contains both the database and the keys, or correct DATABASE_URL.',
  });
}

function checkRelease(present: readonly string[]): Finding[] {
  const known = MIGRATIONS.map(({ name }) => name);
  if (present.every((name) => known.includes(name))) return [];
  return [
    fault('Release', {
      found: 'a newer release has changed the database',
      effect: 'This release may misread it.',
      mend: 'Install the newer release again: apt install directorate-manager',
    }),
  ];
}

function checkQuorumIp({ quorumIp }: Cluster, config: ManagerConfig): Finding[] {
  if (quorumIp === null) {
    const mend = 'directorate-manager setup';
    return [warning('Quorum IP', { found: 'not set yet', effect: 'No node can join.', mend })];
  }
  if (readPairOrder(config.stateDir)?.mode === 'standby')
    return [good('Quorum IP', `${quorumIp}, held by the active manager`)];
  const own = Object.values(networkInterfaces()).flatMap((all) => (all ?? []).map(({ address }) => address));
  if (own.includes(quorumIp) || config.addresses?.includes(quorumIp) === true) return [good('Quorum IP', quorumIp)];
  return [
    fault('Quorum IP', {
      found: `this host does not have ${quorumIp}`,
      effect: 'Nodes try that address first, and new nodes cannot find the manager.',
      mend: 'Assign that address to this host again, or choose another one: directorate-manager setup --quorum-ip ADDRESS',
    }),
  ];
}

/** The finding for a failed connection to the database. `words` is the error message. */
export function unreachable({ database }: ManagerConfig, words: string): Finding {
  const isLocal = database.hosts.some(({ host }) => host.startsWith('/'));
  return fault('PostgreSQL', {
    found: words,
    effect: 'The manager does not start. Directors keep balancing meanwhile.',
    mend: /peer|password|role|pg_hba/i.test(words)
      ? 'Allow the user in DATABASE_URL to log in (pg_hba.conf), or run: directorate-manager setup'
      : isLocal
        ? 'systemctl start postgresql; if that fails, see journalctl -u postgresql*'
        : `Check the server at ${database.hosts.map(({ host, port }) => `${host} port ${port}`).join(', ')} and the network path to it.`,
  });
}
