import type { TLSSocket } from 'node:tls';
import { z } from 'zod';
import {
  frameOf,
  FrameReader,
  journalRequest,
  NOT_A_GATEWAY,
  type JournalAnswer,
  type JournalReply,
  type JournalRequest,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { EpochClosed } from './accept-messages.js';
import type { GatewaySession } from './gateway-sessions.js';
import type { JournalHandler } from './journal-handler.js';

export interface ConnectionOptions {
  readonly handler: JournalHandler;
  readonly leaseMs: number;
  readonly mayJoin: (machineId: string) => Promise<boolean>;
  readonly complain: (complaint: string) => void;
}

/** Compiled for speed, because every SMS passes through this schema twice. */
const compiledRequest = z.compile(journalRequest);
/**
 * A request that fails with a deadlock or a serialization failure is tried this often, because a retry usually
 * succeeds.
 */
const TRIES = 3;
const REPEATABLE = new Set(['40001', '40P01']);

class NotAGateway extends Error {}

/** The connection of one gateway. The client certificate identifies its node. */
export class JournalConnection {
  readonly machineId: string;
  private readonly reader = new FrameReader();
  private session: GatewaySession | null = null;

  constructor(
    private readonly socket: TLSSocket,
    private readonly options: ConnectionOptions,
  ) {
    this.machineId = String(socket.getPeerCertificate().subject.CN);
    socket.setNoDelay(true);
    socket.setKeepAlive(true, 5000);
    socket.on('error', () => undefined);
    socket.on('close', () => {
      if (this.session?.notify === this.notify) this.session.notify = null;
    });
    socket.on('data', (chunk: Buffer) => this.read(chunk));
  }

  private readonly notify: NonNullable<GatewaySession['notify']> = (news) => this.reply({ news });

  private reply(message: JournalReply): void {
    if (!this.socket.destroyed) this.socket.write(frameOf(message));
  }

  private read(chunk: Buffer): void {
    try {
      this.reader.push(chunk, (message) => void this.handleFrame(message));
    } catch (error) {
      this.options.complain(`${this.machineId} sent data that is not the journal protocol: ${messageOf(error)}`);
      this.socket.destroy();
    }
  }

  private async handleFrame(message: unknown): Promise<void> {
    const { data: request, error } = compiledRequest.safeParse(message);
    if (request !== undefined) {
      await this.answer(request);
      return;
    }
    this.options.complain(`${this.machineId} sent an invalid request: ${error.message.slice(0, 500)}`);
    const call = Number((message as { readonly call?: unknown } | null)?.call);
    const fault = { code: 'invalid', message: 'the request is not valid' } as const;
    if (Number.isInteger(call) && call > 0) this.reply({ call, fault });
  }

  private async answer(request: JournalRequest): Promise<void> {
    const { call, verb } = request;
    try {
      this.reply({
        call,
        answer: verb === 'open' ? await this.open(request.epoch) : await this.executeRequest(request),
      });
    } catch (error) {
      const message = messageOf(error).slice(0, 1000);
      if (error instanceof EpochClosed) {
        this.reply({ call, fault: { code: 'epoch-closed', message } });
        return;
      }
      this.options.complain(`the ${verb} request of ${this.machineId} failed: ${message}`);
      this.reply({ call, fault: { code: 'unavailable', message, isExpelled: error instanceof NotAGateway } });
    }
  }

  private async open(epoch: number | null): Promise<JournalAnswer<'open'>> {
    const { handler, leaseMs, mayJoin } = this.options;
    if (!(await mayJoin(this.machineId))) throw new NotAGateway(NOT_A_GATEWAY);
    this.session = await handler.open(this.machineId, epoch, this.notify);
    return { epoch: this.session.epoch, leaseMs, joinsParts: true };
  }

  private async executeRequest(request: JournalRequest): Promise<unknown> {
    const { session } = this;
    // A connection that the gateway has abandoned can still deliver requests that were in transit.
    if (session?.notify !== this.notify) throw new EpochClosed();
    session.heardMs = performance.now();
    for (let left = TRIES - 1; ; left -= 1) {
      try {
        return await this.options.handler.answer(request, session);
      } catch (error) {
        const code = error instanceof Error && 'code' in error ? String(error.code) : '';
        if (left === 0 || !REPEATABLE.has(code)) throw error;
      }
    }
  }
}
