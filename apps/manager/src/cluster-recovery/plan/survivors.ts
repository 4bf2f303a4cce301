import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect, type ConnectionOptions } from 'node:tls';
import type { ManagerConfig } from '#libs/config';
import { DomainError } from '#libs/errors';
import { parseSettings } from '#libs/installation';
import { deriveKnockToken, nodeServerName, sendKnock } from '#libs/pki';
import type { LostCluster } from './lost-cluster.js';

const CONNECT_MS = 5000;

/**
 * Refuses to recover a cluster of which a server still runs. That server has newer data than the backups, and two
 * clusters would send the same mail and write to the same repositories.
 */
export async function refuseSurvivors(
  { id: clusterId, nodes, quorumIp }: Pick<LostCluster, 'id' | 'nodes' | 'quorumIp'>,
  oldSettings: string | null,
  config: Pick<ManagerConfig, 'stateDir' | 'redisTlsPort'>,
): Promise<void> {
  const ca = await readFile(join(config.stateDir, 'pki', 'ca.pem'), 'utf8');
  const queuePort = Number(
    parseSettings(oldSettings ?? '', 'the backup').get('DIRECTORATE_REDIS_TLS_PORT') ?? config.redisTlsPort,
  );
  const listeners = [
    ...(quorumIp === null
      ? []
      : [{ name: 'the manager', host: quorumIp, port: queuePort, hashes: nodes.map(({ redisHash }) => redisHash) }]),
    ...nodes.flatMap(({ id, name, addresses, agentPort, redisHash }) =>
      addresses.map(({ address }) => ({
        name,
        host: address,
        port: agentPort,
        servername: nodeServerName(id, clusterId),
        hashes: [redisHash],
      })),
    ),
  ];
  // The cluster's firewall does not know this host. It drops the first packet of a connection, which is then repeated.
  for (const { host, port, hashes } of listeners)
    for (const hash of hashes) if (hash !== null) sendKnock(host, port, deriveKnockToken(hash));
  const answers = await Promise.all(listeners.map((listener) => hasClusterCertificate(listener, ca)));
  const survivors = listeners.filter((_, index) => answers[index]).map(({ name, host }) => `${name} at ${host}`);
  if (survivors.length === 0) return;
  throw new DomainError('conflict', `A part of this cluster is still running: ${survivors.join(', ')}.`, {
    hint: [
      'To test the backups, add --rehearse.',
      'To keep the newer data of those servers, use "directorate-manager restore" for a lost manager, and "directorate nodes recover" for lost nodes.',
      'To give that data up, power the servers off and run this command again.',
    ].join('\n'),
  });
}

/** An open port proves nothing, because the provider may have given the address to somebody else. */
async function hasClusterCertificate(listener: ConnectionOptions, ca: string): Promise<boolean> {
  const socket = connect({ ...listener, ca, checkServerIdentity: () => undefined }).on('error', () => undefined);
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(CONNECT_MS) });
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
