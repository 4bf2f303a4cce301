import { request, createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { chmod, rm } from 'node:fs/promises';
import { DomainError, messageOf } from '#libs/errors';
import { sendJson } from '../shared/http-json.js';
import type { Log } from '../shared/log.js';

export interface ControlActions {
  status(): Promise<unknown>;
  /** Leaves immediately, even if directors still send traffic here. */
  leave(): Promise<unknown>;
  askToLeave(): Promise<unknown>;
  /** The manager's progress with the leave request. */
  leaveProgress(): Promise<unknown>;
  /** Withdraws the leave request. */
  stay(): Promise<unknown>;
  /** Called when the admin confirms that the other voters are switched off. */
  voteAlone(): Promise<unknown>;
  /** Moves the manager pair's data to the newest installed PostgreSQL. */
  upgradePostgresql(): Promise<unknown>;
  /** Drains the node and hands its work over, because the host is shutting down. */
  prepareShutdown(): Promise<unknown>;
  /** Asks the manager what this node must accept. Resolves to null if it does not answer. */
  requestFirewallPlan(): Promise<unknown>;
}

/** sockaddr_un(7): a path of at most 107 bytes. */
const MAX_SOCKET_PATH = 107;

/** The root-only Unix socket in the state directory through which the agent's CLI talks to the running agent. */
export class ControlServer {
  private server: Server | null = null;

  constructor(
    private readonly path: string,
    private readonly actions: ControlActions,
    private readonly log: Log,
  ) {}

  /** Starts listening. Throws if another agent is running on this state directory. */
  async start(): Promise<void> {
    if (Buffer.byteLength(this.path) > MAX_SOCKET_PATH) {
      this.log.warn('the path of the control socket is too long, so status and leave cannot reach the running agent');
      return;
    }
    if ((await askAgent(this.path, 'GET', '/ping')) !== null) {
      throw new DomainError('conflict', `Another agent is running on ${this.path}`, {
        hint: 'Stop it, or choose another directory with DIRECTORATE_AGENT_DIR.',
      });
    }
    try {
      await this.listen();
    } catch (error) {
      this.log.warn('cannot open the control socket, so status and leave cannot reach the running agent', {
        error: messageOf(error),
      });
    }
  }

  async stop(): Promise<void> {
    const { server } = this;
    if (server === null) return;
    await new Promise<void>((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  }

  private async listen(): Promise<void> {
    await rm(this.path, { force: true });
    const server = createServer((incoming, response) => void this.serve(incoming, response));
    this.server = server;
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(this.path, resolve);
    });
    await chmod(this.path, 0o600);
  }

  private actionOf(request: string): (() => Promise<unknown>) | null {
    switch (request) {
      case 'GET /ping':
        return () => Promise.resolve({ pid: process.pid });
      case 'GET /status':
        return () => this.actions.status();
      case 'POST /leave':
        return () => this.actions.leave();
      case 'POST /leave/request':
        return () => this.actions.askToLeave();
      case 'GET /leave/request':
        return () => this.actions.leaveProgress();
      case 'POST /leave/withdrawal':
        return () => this.actions.stay();
      case 'POST /vote-alone':
        return () => this.actions.voteAlone();
      case 'GET /firewall-plan':
        return () => this.actions.requestFirewallPlan();
      case 'POST /upgrade-postgresql':
        return () => this.actions.upgradePostgresql();
      case 'POST /shutdown':
        return () => this.actions.prepareShutdown();
      default:
        return null;
    }
  }

  private async serve(incoming: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      const action = this.actionOf(`${incoming.method ?? ''} ${incoming.url ?? ''}`);
      if (action === null) sendJson(response, 404, { message: 'There is no such path' });
      else sendJson(response, 200, await action());
    } catch (error) {
      sendJson(response, 500, { message: messageOf(error) });
    }
  }
}

/** Sends a request to the running agent. Resolves to null if no agent is running. */
export function askAgent(socketPath: string, method: 'GET' | 'POST', path: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const outgoing = request({ socketPath, method, path }, (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => (text += chunk));
      response.on('end', () => {
        const body: unknown = JSON.parse(text);
        if (response.statusCode === 200) resolve(body);
        else reject(new DomainError('internal', `The agent answered: ${text}`));
      });
    });
    outgoing.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT' || error.code === 'ECONNREFUSED') resolve(null);
      else reject(error);
    });
    outgoing.end();
  });
}
