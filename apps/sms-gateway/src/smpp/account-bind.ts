import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { SMS_CHECK_SYSTEM_ID, type SmsAccount, type SmsNotice } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { type Incoming, type PduOf, Session, STATUS } from '#libs/smpp';
import { isInNetworks } from '#libs/sms';
import type { Allowances } from '../accounts/allowances.js';
import type { Credentials } from '../accounts/credentials.js';
import type { Intake } from '../intake/intake.js';
import { JournalUnavailable } from '../journal/journal-client.js';
import type { MessageStore } from '../spool/message-store.js';
import { deliveriesOf } from './delivery.js';
import { statusOf } from './status-of.js';
import { submissionOf } from './submission.js';
import { idsOf, submitMulti } from './submit-multi.js';

export interface AccountBindOptions {
  readonly credentials: Credentials;
  readonly allowances: Allowances;
  readonly intake: Intake;
  readonly store: Pick<MessageStore, 'find' | 'cancel'>;
  /** Returns why the gateway refuses binds now, or null if it accepts them. */
  readonly refusal: () => string | null;
  /** Returns the current accounts by id. */
  readonly accounts: () => ReadonlyMap<string, SmsAccount>;
  readonly complain: (complaint: string) => void;
}

type Bind = PduOf<'bind_transmitter' | 'bind_receiver' | 'bind_transceiver'>;

const BINDS = new Set(['bind_transmitter', 'bind_receiver', 'bind_transceiver']);
/** A connection that has not bound within this time is closed. */
const BIND_MS = 10_000;
const POLL_MS = 10;
const SYSTEM_ID = 'directorate';
/** ESME_RQUERYFAIL and ESME_RCANCELFAIL, section 5.1.3. */
const [UNKNOWN_MESSAGE, NOT_CANCELLED] = [0x67, 0x11];
const FINAL_STATES: Readonly<Record<string, number>> = {
  queued: 1,
  sending: 1,
  sent: 1,
  uncertain: 7,
  delivered: 2,
  failed: 5,
  expired: 3,
  cancelled: 4,
};

/** The gateway's side of one SMPP client's connection. */
export class AccountBind {
  account: SmsAccount | null = null;
  readonly closed: Promise<string>;
  private readonly session: Session;
  private readonly address: string;
  private command = '';
  private storing = 0;
  private leaving: Promise<void> | null = null;
  private readonly timer: NodeJS.Timeout;

  constructor(
    socket: Socket,
    private readonly options: AccountBindOptions,
  ) {
    this.address = socket.remoteAddress ?? '';
    this.session = new Session(socket, { onRequest: (request) => void this.handleRequest(request) });
    this.timer = setTimeout(() => this.session.close('the client did not bind in time'), BIND_MS);
    this.closed = this.session.closed.then((reason) => {
      clearTimeout(this.timer);
      if (this.account !== null) options.allowances.unbind(this.account);
      return reason;
    });
  }

  /** Whether this bind can receive receipts and incoming messages for its account. */
  get isReceiver(): boolean {
    return this.isStaying && this.session.isOpen && this.command !== 'bind_transmitter';
  }

  get waiting(): number {
    return this.session.inFlight + this.session.queued;
  }

  /** Resolves when the client has acknowledged the notice, and rejects otherwise. */
  async deliver(content: SmsNotice['content']): Promise<void> {
    for (const [body, optional] of deliveriesOf(content, this.account?.alphabet)) {
      const { status } = await this.session.request('deliver_sm', body, optional);
      if (status !== STATUS.ok) throw new Error(`the client refused it with command_status ${status}`);
    }
  }

  /** Ends the bind if its account was removed, has a new password, or no longer allows this address. */
  recheckAccount(): void {
    if (this.account === null) return;
    const now = this.options.accounts().get(this.account.id);
    if (now?.passwordHash === this.account.passwordHash && isInNetworks(this.address, now.networks)) this.account = now;
    else void this.unbind();
  }

  /**
   * Throttles new messages and answers the pending ones before unbinding, because a client resends any message that got
   * no response.
   */
  unbind(): Promise<void> {
    this.leaving ??= this.drainAndUnbind();
    return this.leaving;
  }

  get isStaying(): boolean {
    return this.account !== null && this.leaving === null;
  }

  private async drainAndUnbind(): Promise<void> {
    while (this.storing > 0 && this.session.isOpen) await sleep(POLL_MS);
    await this.session.unbind();
  }

  private async handleRequest(request: Incoming): Promise<void> {
    if (request.command === 'outbind' || request.command === 'alert_notification') return;
    try {
      if (isBind(request)) await this.bind(request);
      else if (this.account === null) this.session.respond(request, { status: STATUS.invalidBindStatus });
      else if (request.command === 'submit_sm' || request.command === 'data_sm' || request.command === 'submit_multi')
        await this.submit(request, this.account);
      else if (request.command === 'query_sm') await this.query(request, this.account);
      else if (request.command === 'cancel_sm') await this.cancel(request, this.account);
      else this.session.respond(request, { status: STATUS.invalidCommand });
    } catch (error) {
      this.options.complain(`a request of ${this.account?.name ?? this.address} failed: ${messageOf(error)}`);
      if (error instanceof JournalUnavailable) this.session.respond(request, { status: STATUS.systemError });
      else this.session.close('a request failed');
    }
  }

  private async bind(request: Bind): Promise<void> {
    if (this.command !== '') {
      this.session.respond(request, { status: STATUS.alreadyBound });
      return;
    }
    this.command = request.command;
    const status = await this.admit(request.body);
    if (status === STATUS.ok) {
      this.session.respond(request, { body: { systemId: SYSTEM_ID }, optional: { interfaceVersion: 0x34 } });
      return;
    }
    this.command = '';
    this.session.respond(request, { status });
  }

  /** Authenticates a bind, and returns the command_status for the response. */
  private async admit({ systemId, password }: Bind['body']): Promise<number> {
    const { credentials, allowances, refusal } = this.options;
    if (refusal() !== null) return STATUS.systemError;
    // A health check gets no account, so its connection times out like one that never bound.
    if (systemId === SMS_CHECK_SYSTEM_ID) return STATUS.ok;
    try {
      const account = await credentials.check(systemId, password, this.address);
      if (!this.session.isOpen || !allowances.bind(account)) return STATUS.bindFailed;
      clearTimeout(this.timer);
      this.account = account;
      return STATUS.ok;
    } catch (error) {
      return error instanceof DomainError && error.code === 'too-many-requests'
        ? STATUS.throttled
        : STATUS.invalidPassword;
    }
  }

  private async submit(request: PduOf<'submit_sm' | 'data_sm' | 'submit_multi'>, account: SmsAccount): Promise<void> {
    if (this.command === 'bind_receiver' || this.leaving !== null) {
      this.session.respond(request, { status: this.leaving === null ? STATUS.invalidBindStatus : STATUS.throttled });
      return;
    }
    this.storing += 1;
    try {
      if (request.command === 'submit_multi') {
        this.session.respond(request, await submitMulti(request, account, this.options.intake));
        return;
      }
      const submission = submissionOf(request, account, Date.now());
      const { id } = await this.options.intake.submit(account, submission, 'smpp');
      this.session.respond(request, { body: { messageId: id } });
    } catch (error) {
      if (!(error instanceof DomainError) && !(error instanceof RangeError)) this.options.complain(messageOf(error));
      this.session.respond(request, { status: statusOf(error) });
    } finally {
      this.storing -= 1;
    }
  }

  private async query(request: PduOf<'query_sm'>, { id: accountId }: SmsAccount): Promise<void> {
    const { messageId } = request.body;
    for (const id of idsOf(messageId)) {
      const message = await this.options.store.find(accountId, id);
      if (message === null) continue;
      this.session.respond(request, { body: { messageId, messageState: FINAL_STATES[message.state] ?? 7 } });
      return;
    }
    this.session.respond(request, { status: UNKNOWN_MESSAGE, body: { messageId, messageState: 7 } });
  }

  private async cancel(request: PduOf<'cancel_sm'>, { id: accountId }: SmsAccount): Promise<void> {
    let status = NOT_CANCELLED;
    for (const id of idsOf(request.body.messageId)) {
      if (await this.options.store.cancel(accountId, id)) status = STATUS.ok;
    }
    this.session.respond(request, { status });
  }
}

const isBind = (request: Incoming): request is Extract<Incoming, Bind> => BINDS.has(request.command);
