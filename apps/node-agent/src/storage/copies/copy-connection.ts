import type { Duplex } from 'node:stream';
import { request } from 'node:https';
import type { Socket } from 'node:net';
import { COPY_PATH, COPY_PROTOCOL, joinRefusal, type SiteCopy } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { nodeServerName } from '#libs/pki';
import type { Membership } from '../../identity/identity.js';

type Receiver = Extract<SiteCopy['to'], { kind: 'machine' }>;

const ANSWER_MS = 15_000;
const KEEP_ALIVE_MS = 10_000;
const REFUSAL_BYTES_MAX = 4096;

/** Connects with mutual TLS to the agent that receives a copy, at the first of its addresses that answers. */
export async function connectToReceiver(copyId: string, to: Receiver, member: Membership | null): Promise<Duplex> {
  if (member === null) throw new DomainError('command-failed', 'This node is not a member of a cluster.');
  const failures: string[] = [];
  for (const address of to.addresses) {
    try {
      return await upgrade(`${COPY_PATH}${copyId}`, to, address, member);
    } catch (error) {
      failures.push(`${address}: ${messageOf(error)}`);
    }
  }
  throw new DomainError(
    'command-failed',
    `The node of the target store does not accept the files: ${failures.join('; ')}`,
  );
}

/** Opens a connection for rsync to another agent, with mutual TLS. */
export function upgrade(
  path: string,
  { machineId, port }: Pick<Receiver, 'machineId' | 'port'>,
  host: string,
  member: Membership,
  { connectMs = ANSWER_MS, signal }: { readonly connectMs?: number; readonly signal?: AbortSignal } = {},
): Promise<Duplex> {
  const { clusterId, caPem, certificatePem, keyPem } = member;
  return new Promise((resolve, reject) => {
    const asked = request({
      host,
      port,
      path,
      agent: false,
      signal,
      headers: { connection: 'Upgrade', upgrade: COPY_PROTOCOL },
      servername: nodeServerName(machineId, clusterId),
      ca: caPem,
      cert: certificatePem,
      key: keyPem,
      minVersion: 'TLSv1.2',
    });
    const fail = (error: Error): void => {
      clearTimeout(late);
      asked.destroy();
      reject(error);
    };
    const late = setTimeout(() => fail(new Error(`no answer in ${ANSWER_MS / 1000} s`)), ANSWER_MS);
    asked.on('socket', (socket) => {
      const giveUp = (): unknown => socket.connecting && fail(new Error('it is unreachable'));
      // On a busy node, the timer can fire before the event loop has seen that the connection was accepted.
      setTimeout(() => setImmediate(giveUp), connectMs).unref();
    });
    asked.on('error', fail);
    asked.on('upgrade', (_response, socket: Socket, head) => {
      clearTimeout(late);
      socket.setKeepAlive(true, KEEP_ALIVE_MS).setNoDelay();
      if (head.length > 0) socket.unshift(head);
      resolve(socket);
    });
    asked.on('response', (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (part: string) => (text = (text + part).slice(0, REFUSAL_BYTES_MAX)));
      response.on('end', () =>
        fail(new Error(refusalIn(text) ?? `it answered with status ${response.statusCode ?? 0}`)),
      );
    });
    asked.end();
  });
}

function refusalIn(text: string): string | null {
  try {
    return joinRefusal.parse(JSON.parse(text)).message;
  } catch {
    return null;
  }
}
