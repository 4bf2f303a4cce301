import { once } from 'node:events';
import { request as httpRequest } from 'node:http';
import { connect, createSecureContext, type SecureContext, type TLSSocket } from 'node:tls';
import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { exchange, nodeServerName } from '#libs/pki';
import { Transactor } from '../../platform/database/transactor.js';
import { readCluster } from '../cluster/read-cluster.js';
import type { Machine } from '../machines/machine.js';
import { ClusterCertificates } from './cluster-certificates.js';

export interface NodeRequest {
  /** One of `MEMBER_PATHS`. */
  readonly path: string;
  readonly body: object;
  readonly limitMs: number;
  readonly longestAnswer: number;
}

type CalledNode = Pick<Machine, 'id' | 'agentPort'> & { readonly addresses: readonly { readonly address: string }[] };

/** Tries the node's addresses in order, and returns the first successful answer. Otherwise rejects with the reason. */
export type CallNode = (machine: CalledNode, request: NodeRequest) => Promise<unknown>;

interface Trust {
  readonly clusterId: string;
  readonly secureContext: SecureContext;
}

const CONNECT_MS = 4000;
const UPGRADE_MS = 15_000;
const KEEP_ALIVE_MS = 10_000;

/** Calls the HTTPS port of agents directly, without the queue. Both sides present certificates of the cluster. */
@Injectable()
export class NodeCalls {
  constructor(
    private readonly transactor: Transactor,
    private readonly certificates: ClusterCertificates,
  ) {}

  /** Use the result for a whole round of calls, because preparing it costs more than an API request. */
  async prepare(): Promise<CallNode> {
    const trust = await this.readTrust();
    return (machine, { body, ...request }) =>
      withConnection(machine, trust, async (socket, host) => {
        const target = { method: 'POST', host, port: machine.agentPort, headers: {} };
        const { status, text } = await exchange(socket, { ...request, ...target, body: JSON.stringify(body) });
        socket.destroy();
        if (status !== 200) throw new Error(`status ${status}, ${text.slice(0, 300)}`);
        return JSON.parse(text) as unknown;
      });
  }

  /** Opens a connection for another protocol, in which the manager speaks first. The caller must close it. */
  async upgrade(machine: CalledNode, path: string, protocol: string): Promise<TLSSocket> {
    return withConnection(machine, await this.readTrust(), async (socket, host) => {
      const headers = { connection: 'Upgrade', upgrade: protocol };
      const asked = httpRequest({ host, path, headers, createConnection: () => socket }).on('error', () => undefined);
      asked.on('response', () => asked.emit('error', new Error('its agent refuses, and may need an update'))).end();
      await once(asked, 'upgrade', { signal: AbortSignal.timeout(UPGRADE_MS) });
      return socket.setNoDelay().setKeepAlive(true, KEEP_ALIVE_MS);
    });
  }

  private async readTrust(): Promise<Trust> {
    const { id: clusterId } = await readCluster(this.transactor.reader);
    return { clusterId, secureContext: createSecureContext(await this.certificates.ofManager()) };
  }
}

/** Calls `use` at each of the node's addresses until it succeeds. Closes only the connections that have failed. */
async function withConnection<T>(
  { id, addresses, agentPort: port }: CalledNode,
  { clusterId, secureContext }: Trust,
  use: (socket: TLSSocket, host: string) => Promise<T>,
): Promise<T> {
  const failures: string[] = [];
  const servername = nodeServerName(id, clusterId);
  for (const { address: host } of addresses) {
    const socket = connect({ secureContext, servername, host, port, minVersion: 'TLSv1.2' }).on(
      'error',
      () => undefined,
    );
    try {
      await once(socket, 'secureConnect', { signal: AbortSignal.timeout(CONNECT_MS) });
      return await use(socket, host);
    } catch (error) {
      socket.destroy();
      const isLate = error instanceof Error && ['AbortError', 'TimeoutError'].includes(error.name);
      failures.push(`${host} port ${port}: ${isLate ? 'no answer in time' : messageOf(error)}`);
    }
  }
  throw new Error(failures[0] ?? 'The node has no address.');
}
