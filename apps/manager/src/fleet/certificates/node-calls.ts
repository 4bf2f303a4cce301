import { once } from 'node:events';
import { connect, type ConnectionOptions, createSecureContext } from 'node:tls';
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

const CONNECT_MS = 4000;

/** Calls the HTTPS port of agents directly, without the queue. Both sides present certificates of the cluster. */
@Injectable()
export class NodeCalls {
  constructor(
    private readonly transactor: Transactor,
    private readonly certificates: ClusterCertificates,
  ) {}

  /** Use the result for a whole round of calls, because preparing it costs more than an API request. */
  async prepare(): Promise<CallNode> {
    const cluster = await readCluster(this.transactor.reader);
    const secureContext = createSecureContext(await this.certificates.ofManager());
    return async ({ id, addresses, agentPort: port }, request) => {
      const failures: string[] = [];
      for (const { address: host } of addresses) {
        try {
          return await call({ secureContext, servername: nodeServerName(id, cluster.id), host, port }, request);
        } catch (error) {
          const isLate = error instanceof Error && ['AbortError', 'TimeoutError'].includes(error.name);
          failures.push(`${host} port ${port}: ${isLate ? 'no answer in time' : messageOf(error)}`);
        }
      }
      throw new Error(failures[0] ?? 'The node has no address.');
    };
  }
}

async function call(
  node: ConnectionOptions & { host: string; port: number },
  { body, ...request }: NodeRequest,
): Promise<unknown> {
  const socket = connect({ ...node, minVersion: 'TLSv1.2' }).on('error', () => undefined);
  try {
    await once(socket, 'secureConnect', { signal: AbortSignal.timeout(CONNECT_MS) });
    const { host, port } = node;
    const question = { ...request, method: 'POST', host, port, headers: {}, body: JSON.stringify(body) };
    const { status, text } = await exchange(socket, question);
    if (status !== 200) throw new Error(`status ${status}, ${text.slice(0, 300)}`);
    return JSON.parse(text);
  } finally {
    socket.destroy();
  }
}
