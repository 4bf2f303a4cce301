import { type Agent, request } from 'node:https';
import { nodeServerName } from '#libs/pki';
import type { Membership } from './identity.js';

/** The other agent was reached, and has refused the request. */
export class AgentRefused extends Error {}

/** The address of another node's agent, as given in the document. */
export interface AgentTarget {
  readonly machineId: string;
  readonly address: string;
  readonly port: number;
}

export interface AskOptions {
  /** Keeps the connection for the next request. */
  readonly agent?: Agent | false;
  /** The size limit of the answer. */
  readonly maxBytes?: number;
}

/** Sends a request to another agent over mutual TLS with the cluster's CA, and verifies that agent's node name. */
export function askAgent(
  member: Pick<Membership, 'clusterId' | 'caPem' | 'certificatePem' | 'keyPem'>,
  { machineId, address, port }: AgentTarget,
  path: string,
  timeoutMs: number,
  body?: object,
  { agent = false, maxBytes = 4096 }: AskOptions = {},
): Promise<string> {
  const { clusterId, caPem, certificatePem, keyPem } = member;
  const signal = AbortSignal.timeout(timeoutMs);
  return new Promise((resolve, reject) => {
    const outgoing = request(
      {
        host: address,
        port,
        path,
        method: body === undefined ? 'GET' : 'POST',
        agent,
        signal,
        servername: nodeServerName(machineId, clusterId),
        ca: caPem,
        cert: certificatePem,
        key: keyPem,
        minVersion: 'TLSv1.2',
      },
      (response) => {
        const chunks: Buffer[] = [];
        let size = 0;
        response.on('data', (chunk: Buffer) => {
          size += chunk.length;
          chunks.push(chunk);
          if (size <= maxBytes) return;
          reject(new Error(`its answer is longer than ${maxBytes} bytes`));
          outgoing.destroy();
        });
        response.on('error', reject);
        response.on('end', () => {
          if (response.statusCode === 200) resolve(Buffer.concat(chunks).toString('utf8'));
          else reject(new AgentRefused(`it answered with status ${response.statusCode ?? 0}`));
        });
      },
    );
    outgoing.on('error', (error) => reject(signal.aborted ? new Error(`no answer in ${timeoutMs} ms`) : error));
    outgoing.end(body === undefined ? undefined : JSON.stringify(body));
  });
}
