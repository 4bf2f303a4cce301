import { chown, cp, mkdir, readdir } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { freePort, type RedisTls } from '#libs/testing';
import { findUser } from '#libs/host';
import { ensureClusterPki } from '../../../apps/manager/src/fleet/certificates/cluster-pki.js';

/** Redis's TLS listener for nodes, with the same certificates that the manager will use. */
export async function queueTls(dir: string): Promise<RedisTls> {
  await ensureClusterPki(join(dir, 'state'), new Date());
  const own = join(dir, 'tls');
  await mkdir(own);
  for (const name of ['ca.pem', 'redis.pem', 'redis.key']) await cp(join(dir, 'state', 'pki', name), join(own, name));
  if (userInfo().uid === 0) {
    const { uid, gid } = await findUser('redis');
    for (const name of ['.', ...(await readdir(own))]) await chown(join(own, name), uid, gid);
  }
  return {
    port: await freePort(),
    certificateFile: join(own, 'redis.pem'),
    keyFile: join(own, 'redis.key'),
    caFile: join(own, 'ca.pem'),
  };
}
