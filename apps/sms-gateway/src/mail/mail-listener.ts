import type { Server } from 'node:net';
import { SMTPServer, type SMTPServerAddress, type SMTPServerDataStream, type SMTPServerSession } from 'smtp-server';
import type { SmsAccount } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { isInNetworks } from '#libs/sms';
import type { Credentials } from '../accounts/credentials.js';
import type { TlsKeyPair } from '../configuration/configuration.js';
import { type Intake, KEY_MS, tryAgain } from '../intake/intake.js';
import { readMail } from './mail-text.js';
import { replyOf } from './replies.js';

export interface MailListenerOptions {
  readonly credentials: Pick<Credentials, 'check'>;
  readonly intake: Pick<Intake, 'submit' | 'recipientOf'>;
  /** Returns why the gateway refuses messages now, or null if it accepts them. */
  readonly refusal: () => string | null;
  /** Returns the current accounts by id. */
  readonly accounts: () => ReadonlyMap<string, SmsAccount>;
  readonly complain: (complaint: string) => void;
}

/** The identity of a connection. `passwordHash` is null if the account was recognized by its network. */
interface Login {
  readonly id: string;
  readonly passwordHash: string | null;
}

export const SIZE_BYTES = 1024 * 1024;
export const MOST_RECIPIENTS = 100;
export const MOST_CLIENTS = 500;
const CLOSE_MS = 5000;

/**
 * Accepts messages from programs and devices that can only send e-mail. It listens on each port that an account
 * specifies.
 */
export class MailListener {
  private readonly servers = new Map<number, SMTPServer>();
  private keyPair: TlsKeyPair | null = null;

  constructor(private readonly options: MailListenerOptions) {}

  /**
   * Listens on exactly the ports that the accounts currently specify. If a port was in use, the next call tries again.
   */
  updatePorts(keyPair: TlsKeyPair | null): void {
    const isRenewed = keyPair?.cert !== this.keyPair?.cert;
    this.keyPair = keyPair;
    const wanted = new Set([...this.options.accounts().values()].flatMap(({ mailPort }) => mailPort ?? []));
    for (const [port, server] of this.servers) if (isRenewed || !wanted.has(port)) this.close(port, server);
    for (const port of wanted) if (!this.servers.has(port)) this.open(port);
  }

  async stop(): Promise<void> {
    const closed = [...this.servers.values()].map((server) => new Promise<void>((done) => server.close(done)));
    this.servers.clear();
    await Promise.all(closed);
  }

  private open(port: number): void {
    const server = new SMTPServer({
      authOptional: true,
      allowInsecureAuth: true,
      authMethods: ['PLAIN', 'LOGIN'],
      // Without a certificate, disable STARTTLS: clients use it when it is offered, and many give up on a certificate
      // that they do not trust.
      ...(this.keyPair ?? { disabledCommands: ['STARTTLS'] }),
      size: SIZE_BYTES,
      maxRecipients: MOST_RECIPIENTS,
      maxClients: MOST_CLIENTS,
      closeTimeout: CLOSE_MS,
      disableReverseLookup: true,
      logger: false,
      name: 'directorate',
      banner: 'SMS gateway',
      onAuth: ({ username = '', password }, session, answer) =>
        void this.logIn(port, username, password ?? '', session).then(
          (user) => answer(null, { user }),
          (error: unknown) => answer(this.reply(error, 535)),
        ),
      onMailFrom: (_address, session, answer) => this.settle(() => void this.accountOf(port, session), answer),
      onRcptTo: ({ address }, _session, answer) =>
        this.settle(() => void this.options.intake.recipientOf(numberIn(address)), answer),
      onData: (stream, session, answer) =>
        void this.receiveMail(port, stream, session).then(
          (text) => answer(null, text),
          (error: unknown) => answer(this.reply(error)),
        ),
    });
    this.servers.set(port, server);
    // Ignore errors of client connections, which are not faults of the gateway.
    server.on('error', () => undefined);
    const listener: Server = server.listen(port);
    listener.once('error', (error) => {
      this.servers.delete(port);
      this.options.complain(`Cannot accept e-mail on port ${port}: ${messageOf(error)}`);
    });
  }

  private close(port: number, server: SMTPServer): void {
    this.servers.delete(port);
    server.close();
  }

  private settle(work: () => void, answer: (error?: Error | null) => void): void {
    try {
      work();
      answer();
    } catch (error) {
      answer(this.reply(error));
    }
  }

  private reply(error: unknown, refusal?: number): Error {
    if (!(error instanceof DomainError)) this.options.complain(`A mail could not be processed: ${messageOf(error)}`);
    return replyOf(error, refusal);
  }

  private async logIn(port: number, name: string, password: string, session: SMTPServerSession): Promise<Login> {
    const account = await this.options.credentials.check(name, password, session.remoteAddress);
    if (account.mailPort === port) return { id: account.id, passwordHash: account.passwordHash };
    throw new DomainError('forbidden', `The account ${name} may not send e-mail on port ${port}.`);
  }

  /** Returns the account that has logged in, or else the only account whose networks include the client. */
  private accountOf(port: number, session: SMTPServerSession): SmsAccount {
    const refusal = this.options.refusal();
    if (refusal !== null) throw tryAgain(refusal);
    const accounts = this.options.accounts();
    const logIn = session.user as Login | undefined;
    const hash = logIn?.passwordHash ?? null;
    const able = [...accounts.values()].filter(
      ({ id, mailPort, networks, passwordHash }) =>
        mailPort === port &&
        (logIn === undefined || logIn.id === id) &&
        (hash === null ? networks.length > 0 : hash === passwordHash) &&
        isInNetworks(session.remoteAddress, networks),
    );
    const [account] = able;
    if (account === undefined || able.length > 1) {
      throw new DomainError('unauthenticated', 'Log in with the name and the password of an SMS account.');
    }
    session.user ??= { id: account.id, passwordHash: null } satisfies Login;
    return account;
  }

  /** Resolves when a message for each recipient is durable. */
  private async receiveMail(port: number, stream: SMTPServerDataStream, session: SMTPServerSession): Promise<string> {
    const source = await readAll(stream);
    const account = this.accountOf(port, session);
    const { text, identity } = await readMail(source);
    const numbers = [...new Set(session.envelope.rcptTo.map(({ address }: SMTPServerAddress) => numberIn(address)))];
    const settled = await Promise.allSettled(
      numbers.map((to) =>
        this.options.intake.submit(
          account,
          {
            to,
            from: null,
            text,
            class: null,
            piece: null,
            dueInMs: 0,
            validForMs: null,
            tells: account.callback === null ? [] : ['post'],
            key: identity === null ? null : { text: `mail ${identity} ${to}`, validForMs: KEY_MS },
          },
          'mail',
        ),
      ),
    );
    const ids = settled.flatMap((one) => (one.status === 'fulfilled' ? [one.value.id] : []));
    const faults = settled.flatMap((one, place) =>
      one.status === 'rejected' ? [{ to: numbers[place] ?? '', reason: one.reason as unknown }] : [],
    );
    // Temporary failures take precedence. The client then resends the mail, and the idempotency keys prevent duplicates
    // of the accepted messages.
    const fault = faults.find(({ reason }) => replyOf(reason).responseCode === 451) ?? faults[0];
    if (fault === undefined) return `Taken: ${ids.join(' ')}`;
    const { reason, to } = fault;
    if (ids.length === 0 || !(reason instanceof DomainError)) throw reason;
    throw new DomainError(
      reason.code,
      `${reason.message.replace(/^\/to/, to)} The message was accepted for other numbers.`,
    );
  }
}

const numberIn = (address: string): string => address.slice(0, address.lastIndexOf('@'));

/** Reads a whole mail. A mail that is too large is read to its end and discarded. */
async function readAll(stream: SMTPServerDataStream): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream) {
    if (stream.sizeExceeded) chunks.length = 0;
    else chunks.push(chunk as Buffer);
  }
  if (stream.sizeExceeded) throw new DomainError('payload-too-large', `A mail may have at most ${SIZE_BYTES} bytes.`);
  return Buffer.concat(chunks);
}
