import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { SmsTransport } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import {
  AdaptiveWindow,
  type Incoming,
  RequestFault,
  Session,
  statusClass,
  statusText,
  UnwritableRequest,
} from '#libs/smpp';
import { waitMs } from '../../shared/backoff.js';
import type { OutgoingMessage, SendOutcome } from '../transport.js';
import { normalizeSmppId } from './provider-ids.js';
import { buildSubmission, type SubmitSm } from './submit.js';

export type SmppProvider = Extract<SmsTransport, { kind: 'smpp' }>;

export interface BindEvents {
  readonly onRequest: (request: Incoming, session: Session) => void;
  readonly onChange: () => void;
}

const CONNECT_MS = 10_000;
const [FIRST_WAIT_MS, LONGEST_WAIT_MS] = [500, 30_000];
const RESPONSE_MS = 30_000;
const VERSION = 0x34;

/**
 * One bind to a provider, or a transmitter bind paired with a receiver bind. It reconnects automatically until it is
 * closed.
 */
export class ProviderBind {
  isConnecting = true;
  private sender: Session | null = null;
  private sessions: Session[] = [];
  private readonly sockets = new Set<Socket>();
  private isClosing = false;
  private wake: () => void = () => undefined;
  private fault = 'it is connecting';
  private readonly adaptive: AdaptiveWindow;
  private readonly running: Promise<void>;

  constructor(
    private readonly provider: SmppProvider,
    private readonly events: BindEvents,
  ) {
    this.adaptive = new AdaptiveWindow(provider.window);
    this.running = this.run();
  }

  private get hasEnded(): boolean {
    return this.isClosing;
  }

  get trouble(): string | null {
    return this.sender?.isOpen === true ? null : this.fault;
  }

  get inFlight(): number {
    return this.sender === null ? 0 : this.sender.inFlight + this.sender.queued;
  }

  /** The window is 0 during the pause after the provider has throttled the bind. */
  get window(): number {
    return this.trouble === null && this.adaptive.restMs(performance.now()) === 0 ? this.adaptive.window : 0;
  }

  /** Sends a short text or one part. */
  async send(message: OutgoingMessage): Promise<SendOutcome> {
    const { sender } = this;
    if (sender === null) return { kind: 'postponed', reason: this.fault, isThrottled: false };
    let submission;
    try {
      submission = buildSubmission(message, this.provider);
    } catch (error) {
      return { kind: 'refused', reason: `it cannot be encoded for SMPP: ${messageOf(error)}` };
    }
    return this.submit(sender, submission);
  }

  private async submit(sender: Session, { body, optional }: SubmitSm): Promise<SendOutcome> {
    try {
      const { status, body: answer } = await sender.request('submit_sm', body, optional);
      const kind = this.provider.refusedStatuses?.includes(status) === true ? 'permanent' : statusClass(status);
      if (kind === 'ok') {
        this.adaptive.accepted();
        return { kind: 'sent', providerId: answer.messageId === '' ? null : normalizeSmppId(answer.messageId) };
      }
      const reason = `the provider refuses it: ${statusText(status)}`;
      if (kind === 'permanent') return { kind: 'refused', reason };
      if (kind === 'throttled') this.adaptive.throttled(performance.now());
      return { kind: 'postponed', reason, isThrottled: kind === 'throttled' };
    } catch (error) {
      const reason = messageOf(error);
      if (error instanceof UnwritableRequest)
        return { kind: 'refused', reason: `it cannot be encoded for SMPP: ${reason}` };
      if (error instanceof RequestFault && !error.wasSent) return { kind: 'postponed', reason, isThrottled: false };
      return { kind: 'uncertain', reason };
    }
  }

  async close(): Promise<void> {
    this.isClosing = true;
    this.wake();
    await Promise.all(this.sessions.map((session) => session.unbind()));
    await this.running;
  }

  destroy(): void {
    this.isClosing = true;
    this.wake();
    // Reset the sockets instead of closing them. Otherwise the kernel would deliver buffered messages when the network
    // returns, although another gateway has sent those messages in the meantime.
    for (const socket of this.sockets) socket.resetAndDestroy();
    for (const session of this.sessions) session.close('this gateway no longer holds the link');
  }

  private async run(): Promise<void> {
    for (let attempt = 0; !this.isClosing; attempt += 1) {
      try {
        await this.bindAll().finally(() => (this.isConnecting = false));
        attempt = 0;
        this.events.onChange();
        this.fault = await Promise.race(this.sessions.map((session) => session.closed));
      } catch (error) {
        this.fault = messageOf(error);
      }
      this.sender = null;
      if (this.hasEnded) return;
      for (const session of this.sessions) session.close('the other bind of its pair was closed');
      this.events.onChange();
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, waitMs(attempt, FIRST_WAIT_MS, LONGEST_WAIT_MS));
        this.wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }

  private async bindAll(): Promise<void> {
    const { mode } = this.provider;
    this.sessions = [];
    const sender = await this.bind(mode === 'transceiver' ? 'bind_transceiver' : 'bind_transmitter');
    if (mode === 'transmitter-and-receiver') await this.bind('bind_receiver');
    this.sender = sender;
  }

  private async bind(command: 'bind_transceiver' | 'bind_transmitter' | 'bind_receiver'): Promise<Session> {
    const { systemId, password, systemType, window, addressRange = '' } = this.provider;
    const session = new Session(await this.connect(), {
      window,
      responseTimeoutMs: RESPONSE_MS,
      onRequest: this.events.onRequest,
    });
    this.sessions.push(session);
    const { status } = await session.request(command, {
      systemId,
      password,
      systemType,
      interfaceVersion: VERSION,
      addresses: { ton: 0, npi: 0, address: addressRange },
    });
    if (status !== 0) {
      session.close('the bind was refused');
      throw new Error(`the provider refuses the bind: ${statusText(status)}`);
    }
    if (this.isClosing) session.close('the link is closed');
    return session;
  }

  private connect(): Promise<Socket> {
    const { host, port, tls } = this.provider;
    return new Promise((resolve, reject) => {
      const socket = connect({ host, port, noDelay: true });
      const timer = setTimeout(() => socket.destroy(new Error(`no answer in ${CONNECT_MS} ms`)), CONNECT_MS);
      const done = (ready: Socket): void => {
        clearTimeout(timer);
        resolve(ready);
      };
      this.sockets.add(socket);
      socket.once('error', reject);
      socket.once('close', () => {
        clearTimeout(timer);
        this.sockets.delete(socket);
      });
      socket.once('connect', () => {
        if (!tls) {
          done(socket);
          return;
        }
        const secure = connectTls({ socket, servername: host });
        secure.once('error', reject);
        secure.once('secureConnect', () => done(secure));
      });
    });
  }
}
