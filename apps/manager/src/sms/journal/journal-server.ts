import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer, type SecureContextOptions, type Server, type TLSSocket } from 'node:tls';
import type pg from 'pg';
import { messageOf } from '#libs/errors';
import type { FailoverCounts } from './gateway-epochs.js';
import { JournalConnection } from './journal-connection.js';
import { JournalHandler } from './journal-handler.js';
import { type FindArbiter, LinkTerms } from './link-terms.js';
import { expireMessages } from './stored-messages.js';

export interface JournalServerOptions {
  readonly pool: pg.Pool;
  /** Returns the manager's certificate and key, and the CA that signed the nodes' certificates. */
  readonly loadTlsOptions: () => Promise<SecureContextOptions>;
  /** Whether a node may run a gateway. */
  readonly mayJoin: (machineId: string) => Promise<boolean>;
  readonly port: number;
  readonly host?: string;
  /** When a gateway is silent for this long, its links and messages are released to other gateways. */
  readonly leaseMs?: number;
  /** If absent, links are leased in PostgreSQL only. */
  readonly arbiter?: FindArbiter;
  /** While this is false, messages are checked for expiry only every half minute. By default, it is always true. */
  readonly hasGateways?: () => boolean;
  readonly onComplaint?: (complaint: string) => void;
  readonly onFailover?: (machineId: string, takeover: FailoverCounts) => void;
}

const LEASE_MS = 3000;
const SWEEP_MS = 500;
const TERMS_MS = 1000;
const STRAY_MS = 30_000;
const RENEW_MS = 60_000;

/** The server through which gateways reach the journal. Each gateway has one connection with mutual TLS. */
export class JournalServer {
  private readonly handler: JournalHandler;
  private readonly timers: NodeJS.Timeout[] = [];
  /** The open connections, each with the id of its node. */
  private readonly sockets = new Map<TLSSocket, string>();
  private server: Server | undefined;
  private sweptMs = performance.now();
  private strayMs = performance.now();
  private sweeping: Promise<void> | null = null;

  constructor(private readonly options: JournalServerOptions) {
    const { arbiter = () => Promise.resolve(null) } = options;
    this.handler = new JournalHandler({
      terms: new LinkTerms(options.pool, arbiter, (complaint) => this.complain(complaint)),
      pool: options.pool,
      leaseMs: this.leaseMs,
      nowMs: () => performance.now(),
      onFailover: (machineId, takeover) => options.onFailover?.(machineId, takeover),
    });
  }

  get port(): number {
    return (this.server?.address() as AddressInfo | null)?.port ?? 0;
  }

  private get leaseMs(): number {
    return this.options.leaseMs ?? LEASE_MS;
  }

  async start(): Promise<void> {
    const { loadTlsOptions, port, host } = this.options;
    await this.handler.start();
    const asked = { requestCert: true, rejectUnauthorized: true };
    const server = createServer({ ...(await loadTlsOptions()), ...asked }, (socket) => this.acceptConnection(socket));
    server.on('tlsClientError', (error) => this.complain(`a connection was refused: ${error.message}`));
    server.listen({ port, host });
    await once(server, 'listening');
    this.server = server;
    this.sweptMs = performance.now();
    this.timers.push(
      setInterval(() => this.startSweep(), SWEEP_MS),
      setInterval(() => void this.handler.renewTerms(), TERMS_MS),
      setInterval(() => void this.reloadCertificate(server), RENEW_MS).unref(),
    );
  }

  async stop(): Promise<void> {
    for (const timer of this.timers) clearInterval(timer);
    for (const socket of this.sockets.keys()) socket.destroy();
    const { server } = this;
    if (server !== undefined) await new Promise((resolve) => server.close(resolve));
    await this.sweeping;
  }

  /** `mayJoin` is asked only when a session opens, so a removed node could otherwise keep using its connection. */
  disconnect(machineIds: readonly string[]): void {
    for (const [socket, machineId] of this.sockets) if (machineIds.includes(machineId)) socket.destroy();
  }

  private complain(complaint: string): void {
    this.options.onComplaint?.(complaint);
  }

  private acceptConnection(socket: TLSSocket): void {
    socket.on('close', () => this.sockets.delete(socket));
    const { machineId } = new JournalConnection(socket, {
      handler: this.handler,
      leaseMs: this.leaseMs,
      mayJoin: this.options.mayJoin,
      complain: (complaint) => this.complain(complaint),
    });
    this.sockets.set(socket, machineId);
  }

  /**
   * Loads the current certificate for new connections. Open connections keep the certificate that they started with.
   */
  private async reloadCertificate(server: Server): Promise<void> {
    try {
      server.setSecureContext(await this.options.loadTlsOptions());
    } catch (error) {
      this.complain(`the certificate cannot be read: ${messageOf(error)}`);
    }
  }

  private startSweep(): void {
    const nowMs = performance.now();
    const lateMs = nowMs - this.sweptMs - SWEEP_MS;
    this.sweptMs = nowMs;
    // The manager could not receive heartbeats while it was stalled, so that time does not count against the gateways.
    if (lateMs > SWEEP_MS) for (const session of this.handler.sessions.list()) session.heardMs += lateMs;
    this.sweeping ??= this.sweep(nowMs)
      .catch((error: unknown) => this.complain(messageOf(error)))
      .finally(() => (this.sweeping = null));
  }

  private async sweep(nowMs: number): Promise<void> {
    await this.handler.endSilent();
    const isStrayDue = nowMs - this.strayMs >= STRAY_MS;
    if (!isStrayDue && this.options.hasGateways?.() === false) return;
    if ((await expireMessages(this.options.pool)) > 0) this.handler.sessions.announce('notices');
    if (!isStrayDue) return;
    this.strayMs = nowMs;
    await this.handler.endStray();
  }
}
