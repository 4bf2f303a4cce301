import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type SecureContextOptions, Server as TlsServer } from 'node:tls';
import type { SmsNotice } from '#libs/contracts';
import { type ClientOptions, SmppClient } from './smpp-client.js';

/** Where clients that speak SMPP come in, with and without TLS. */
export class SmppDoor {
  private readonly clients = new Set<SmppClient>();
  private readonly servers: Server[] = [];

  constructor(private readonly options: ClientOptions) {}

  async listen(port: number, papers: SecureContextOptions | null): Promise<number> {
    const take = (socket: Socket): void => this.take(socket);
    const server =
      papers === null ? createServer({ noDelay: true }, take) : createTlsServer({ ...papers, noDelay: true }, take);
    server.listen(port, '::');
    await once(server, 'listening');
    this.servers.push(server);
    return (server.address() as AddressInfo).port;
  }

  /** For connections from now on. */
  show(papers: SecureContextOptions): void {
    for (const server of this.servers) if (server instanceof TlsServer) server.setSecureContext(papers);
  }

  /** Accounts that take messages here. */
  receivers(): string[] {
    return [
      ...new Set([...this.clients].flatMap(({ isReceiver, account }) => (isReceiver ? (account?.id ?? []) : []))),
    ];
  }

  /** Gives a notice to one of the account's binds, the one that has the least to do. */
  async deliver(accountId: string, content: SmsNotice['content']): Promise<void> {
    const able = [...this.clients].filter(({ isReceiver, account }) => isReceiver && account?.id === accountId);
    const [first, ...others] = able;
    if (first === undefined) throw new Error('the account has no bind here that takes messages');
    await others.reduce((one, other) => (other.waiting < one.waiting ? other : one), first).deliver(content);
  }

  /** Accounts have changed. */
  review(): void {
    for (const client of this.clients) client.review();
  }

  /** Ends all binds after what is under way; clients come back through the virtual IP, to another gateway. */
  async endBinds(): Promise<void> {
    await Promise.all([...this.clients].map((client) => client.unbind()));
  }

  /** Ends all binds but the `count` oldest. */
  keepBinds(count: number): void {
    for (const client of [...this.clients].filter(({ isStaying }) => isStaying).slice(count)) void client.unbind();
  }

  async stop(): Promise<void> {
    for (const server of this.servers) server.close();
    await this.endBinds();
  }

  private take(socket: Socket): void {
    socket.on('error', () => undefined);
    const client = new SmppClient(socket, this.options);
    this.clients.add(client);
    void client.closed.then(() => this.clients.delete(client));
  }
}
