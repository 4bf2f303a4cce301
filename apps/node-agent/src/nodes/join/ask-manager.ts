import type { TLSSocket } from 'node:tls';
import { JOIN_REQUEST_PATH } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { connectPinned, exchange, OtherCertificate } from '#libs/pki';
import { oneLine } from '../../shared/one-line.js';

const CONNECT_MS = 5000;
const ANSWER_MS = 15_000;
const LONGEST_ANSWER = 64 * 1024;
const OTHER_MACHINE =
  'the certificate does not match the command: this is a different host, or the command is outdated';
const CHECK_ON_MANAGER =
  'The request may have arrived. Check on the manager, under Nodes or with "directorate nodes requests". If this host is listed, compare the fingerprints and approve it. If not, run the command again.';

/** The request was sent, but it is unknown whether the manager recorded it. */
export class Unanswered extends DomainError {}

/** The arguments of a join command: the manager's addresses, its certificate fingerprint, and the token. */
export interface JoinCommand {
  /** `address:port`, IPv6 in brackets; tried in this order. */
  readonly managers: readonly string[];
  /** SHA-256 of the manager's certificate (DER), lower-case hex. */
  readonly fingerprint: string;
  readonly token: string;
}

/** Reads `address:port[,address:port…]`. */
function endpointOf(text: string): { readonly host: string; readonly port: number } {
  const [, bracketed, plain, port] = /^(?:\[([0-9a-fA-F:.]+)\]|([^[\]:/]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  if (host !== undefined && Number(port) >= 1 && Number(port) <= 65_535) return { host, port: Number(port) };
  throw new DomainError('invalid-input', `"${oneLine(text, 100)}" is not an address with a port`, {
    hint: 'Copy the whole command from the manager: ADDRESS:PORT, IPv6 as [ADDRESS]:PORT.',
  });
}

/**
 * Sends the join key to the first manager that answers, and returns that manager's address. The token is sent only to a
 * server with the pinned certificate.
 */
export async function askManager({ managers, fingerprint, token }: JoinCommand, joinKey: string): Promise<string> {
  const body = JSON.stringify({ token, joinKey });
  const faults: string[] = [];
  for (const { manager, ...endpoint } of managers.map((text) => ({ manager: text, ...endpointOf(text) }))) {
    let socket: TLSSocket;
    try {
      socket = await connectPinned({ ...endpoint, fingerprint }, CONNECT_MS);
    } catch (error) {
      faults.push(`${manager}: ${error instanceof OtherCertificate ? OTHER_MACHINE : messageOf(error)}`);
      continue;
    }
    await post(socket, manager, endpoint.host, body);
    return manager;
  }
  throw new DomainError('unavailable', `No manager could be reached: ${faults.join('; ')}`, {
    hint: 'Allow TCP connections from this host to the manager, or create a new command there.',
  });
}

async function post(socket: TLSSocket, manager: string, host: string, body: string): Promise<void> {
  try {
    const { status, text } = await exchange(socket, {
      method: 'POST',
      path: JOIN_REQUEST_PATH,
      host,
      body,
      headers: { accept: 'application/json, application/problem+json' },
      limitMs: ANSWER_MS,
      longestAnswer: LONGEST_ANSWER,
    });
    if (status !== 201) throw refusalOf(status, text);
  } catch (error) {
    if (error instanceof DomainError) throw error;
    const isLate = error instanceof Error && error.name === 'TimeoutError';
    const why = isLate ? `no response within ${ANSWER_MS / 1000} s` : messageOf(error);
    throw new Unanswered(
      'unavailable',
      `The request was sent to the manager at ${manager}, but its answer did not arrive: ${why}`,
      {
        hint: CHECK_ON_MANAGER,
        cause: error,
      },
    );
  } finally {
    socket.destroy();
  }
}

/** Turns the manager's error response into a message. After a 5xx status, the request may still have been recorded. */
function refusalOf(status: number, text: string): DomainError {
  let problem: Partial<Record<string, unknown>> = {};
  try {
    problem = JSON.parse(text) as typeof problem;
  } catch {
    // The body is not a problem document, so only the status is available.
  }
  const { detail, hint } = problem;
  const reason = typeof detail === 'string' ? oneLine(detail, 1000) : `status ${status}`;
  const given = typeof hint === 'string' ? oneLine(hint, 1000) : null;
  if (status >= 500)
    return new Unanswered('unavailable', `The manager failed: ${reason}`, { hint: given ?? CHECK_ON_MANAGER });
  return new DomainError('forbidden', `The manager refused: ${reason}`, given === null ? {} : { hint: given });
}
