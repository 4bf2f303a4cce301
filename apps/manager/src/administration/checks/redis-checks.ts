import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import type { ManagerConfig } from '#libs/config';
import { fault, type Finding, good, messageOf, warning } from '#libs/errors';
import { fingerprintOf } from '#libs/pki';
import { shownCertificate } from '../../fleet/certificates/shown-certificate.js';
import { redisPlace } from '../../platform/redis/redis-place.js';

const WHAT = 'Redis';
const PATIENCE_MS = 5000;

/** Checks the settings and memory of Redis, and the TLS port that agents connect to. */
export async function checkRedis(config: ManagerConfig): Promise<Finding[]> {
  const redis = new Redis({
    ...redisPlace(config.redis),
    lazyConnect: true,
    connectTimeout: PATIENCE_MS,
    commandTimeout: PATIENCE_MS,
    maxRetriesPerRequest: 0,
    retryStrategy: () => null,
  });
  let words = '';
  redis.on('error', (error: Error) => (words = messageOf(error)));
  try {
    await redis.connect();
    return [...(await judge(redis)), await checkTlsPort(redis, config)];
  } catch (error) {
    const isLocal = config.redis.path !== undefined;
    return [
      fault(WHAT, {
        found: words || messageOf(error),
        effect: 'No command reaches the nodes, and their state is shown as unknown. They keep running unchanged.',
        mend: isLocal
          ? 'systemctl start directorate-redis; if that fails, see journalctl -u directorate-redis'
          : 'Check the server in REDIS_URL and the network path to it.',
      }),
    ];
  } finally {
    redis.disconnect();
  }
}

const setting = async (redis: Redis, name: string): Promise<string | undefined> =>
  ((await redis.config('GET', name).catch(() => [])) as string[])[1];

async function judge(redis: Redis): Promise<Finding[]> {
  const info = await redis.info();
  const field = (name: string): string => new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(info)?.[1] ?? '';
  const findings: Finding[] = [];
  if (!['noeviction', ''].includes(field('maxmemory_policy'))) {
    const effect = 'Redis may discard commands when its memory is full.';
    const mend = 'Set maxmemory-policy to noeviction.';
    findings.push(fault(WHAT, { found: `its maxmemory-policy is ${field('maxmemory_policy')}`, effect, mend }));
  }
  const [used, limit] = [Number(field('used_memory')), Number(field('maxmemory'))];
  if (limit > 0 && used > limit * 0.8) {
    const found = `${Math.round((used / limit) * 100)} % of its memory is used`;
    const mend = 'Look for nodes that have been down for a long time, or raise maxmemory.';
    findings.push(warning(WHAT, { found, effect: 'When its memory is full, Redis accepts no commands.', mend }));
  }
  return findings.length > 0 ? findings : [good(WHAT, `${field('redis_version')}, ${field('used_memory_human')} used`)];
}

/**
 * Checks the TLS port of Redis, and that Redis presents the manager's current certificate. If Redis reads a copy of the
 * certificate file, that copy is not renewed and would expire unnoticed.
 */
async function checkTlsPort(redis: Redis, { stateDir, redisTlsPort }: ManagerConfig): Promise<Finding> {
  const what = `Port ${redisTlsPort}`;
  const effect = 'Nodes cannot reach Redis.';
  const own = await setting(redis, 'tls-port');
  const remote = 'remoteAddress' in redis.stream ? redis.stream.remoteAddress : undefined;
  if (own !== undefined && Number(own) !== redisTlsPort) {
    return warning(what, {
      found: `Redis listens for TLS on port ${own}`,
      effect: `Nodes cannot reach Redis unless port ${redisTlsPort} is forwarded to it.`,
      mend: 'Set DIRECTORATE_REDIS_TLS_PORT and tls-port to the same port: directorate-manager setup',
    });
  }
  const shown = await shownCertificate(remote ?? '127.0.0.1', redisTlsPort).catch(() => null);
  const mend = `Configure Redis with tls-port ${redisTlsPort} and tls-cert-file ${join(stateDir, 'pki', 'redis.pem')}`;
  if (shown === null) return fault(what, { found: 'nothing accepts TLS connections on this port', effect, mend });
  const file = await readFile(join(stateDir, 'pki', 'redis.pem'), 'utf8');
  if (shown.fingerprint === fingerprintOf(file))
    return good(what, "Redis for the nodes, with the cluster's certificate");
  return warning(what, { found: 'Redis presents a different certificate from pki/redis.pem', effect, mend });
}
