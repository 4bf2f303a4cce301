import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { ChallengesSection, MachineState } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { MachinePart, PartResult } from '../machine-state/part.js';

const CHALLENGE_PATH = /^\/\.well-known\/acme-challenge\/([-\w]{22,255})$/;
/** The port is open to the internet, and must not be able to use up the agent's file descriptors. */
const LIMITS = { connections: 100, idleMs: 5000, requestMs: 10_000 };

/**
 * Answers ACME challenges on a node that has no nginx. Run it before the sites, so that it frees the port when the node
 * becomes an app server.
 */
export class ChallengeListener implements MachinePart {
  readonly id = 'challenges';
  readonly name = 'ACME challenges';
  private wanted: ChallengesSection | undefined;
  private server: Server | null = null;

  constructor(private readonly port = 80) {}

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const { challenges, sites } = document?.sections ?? {};
    this.wanted = sites === undefined ? challenges : undefined;
    const result = { aim: String(this.wanted !== undefined), steps: [], failures: [] };
    if (this.wanted === undefined) {
      this.server?.close().closeAllConnections();
      this.server = null;
      return result;
    }
    try {
      this.server ??= await this.listen();
      return result;
    } catch (error) {
      const message = `cannot answer on port ${this.port}: ${messageOf(error)}. Free the port, or remove the service domain`;
      return { ...result, failures: [{ subject: this.name, message }] };
    }
  }

  private async listen(): Promise<Server> {
    const timeouts = {
      headersTimeout: LIMITS.requestMs,
      requestTimeout: LIMITS.requestMs,
      connectionsCheckingInterval: LIMITS.idleMs,
    };
    const server = createServer(timeouts, (request, response) => this.answer(request, response));
    server.maxConnections = LIMITS.connections;
    await once(server.setTimeout(LIMITS.idleMs).listen(this.port).unref(), 'listening');
    // A failed accept() affects only one client.
    return server.on('error', () => undefined);
  }

  private answer({ url = '', headers: { host = '' } }: IncomingMessage, response: ServerResponse): void {
    const token = CHALLENGE_PATH.exec(url)?.[1];
    const { domains = [], acmeThumbprint = '' } = this.wanted ?? {};
    const isOurs = token !== undefined && domains.includes(host.toLowerCase().replace(/:\d+$/, ''));
    response.writeHead(isOurs ? 200 : 404, { 'content-type': 'text/plain', connection: 'close' });
    response.end(isOurs ? `${token}.${acmeThumbprint}` : '');
  }
}
