import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type SecureContextOptions, Server as TlsServer } from 'node:tls';
import type { SmsNotice } from '#libs/contracts';
import { type AccountBindOptions, AccountBind } from './account-bind.js';

/** Listens for SMPP clients, with and without TLS. */
export class SmppListener {
  private readonly binds = new Set<AccountBind>();
  private readonly servers: Server[] = [];

  constructor(private readonly options: AccountBindOptions) {}

  async listen(port: number, keyPair: SecureContextOptions | null): Promise<number> {
    const onConnection = (socket: Socket): void => this.acceptConnection(socket);
    const server =
      keyPair === null
        ? createServer({ noDelay: true }, onConnection)
        : createTlsServer({ ...keyPair, noDelay: true }, onConnection);
    server.listen(port);
    await once(server, 'listening');
    this.servers.push(server);
    return (server.address() as AddressInfo).port;
  }

  /** Sets the certificate for new connections. */
  setCertificate(keyPair: SecureContextOptions): void {
    for (const server of this.servers) if (server instanceof TlsServer) server.setSecureContext(keyPair);
  }

  /** Returns the ids of the accounts that have a receiving bind on this gateway. */
  receivers(): string[] {
    return [...new Set([...this.binds].flatMap(({ isReceiver, account }) => (isReceiver ? (account?.id ?? []) : [])))];
  }

  /** Delivers a notice through the account's least busy bind. */
  async deliver(accountId: string, content: SmsNotice['content']): Promise<void> {
    const able = [...this.binds].filter(({ isReceiver, account }) => isReceiver && account?.id === accountId);
    const [first, ...others] = able;
    if (first === undefined) throw new Error('the account has no receiving bind on this gateway');
    await others.reduce((one, other) => (other.waiting < one.waiting ? other : one), first).deliver(content);
  }

  /** Rechecks every bind after the accounts have changed. */
  recheckAccounts(): void {
    for (const bind of this.binds) bind.recheckAccount();
  }

  /**
   * Ends all binds once their pending messages are answered. The clients then reconnect through the virtual IP to
   * another gateway.
   */
  async endBinds(): Promise<void> {
    await Promise.all([...this.binds].map((bind) => bind.unbind()));
  }

  /** Ends all binds but the `count` oldest. */
  keepBinds(count: number): void {
    for (const bind of [...this.binds].filter(({ isStaying }) => isStaying).slice(count)) void bind.unbind();
  }

  async stop(): Promise<void> {
    for (const server of this.servers) server.close();
    await this.endBinds();
  }

  private acceptConnection(socket: Socket): void {
    socket.on('error', () => undefined);
    const bind = new AccountBind(socket, this.options);
    this.binds.add(bind);
    void bind.closed.then(() => this.binds.delete(bind));
  }
}
