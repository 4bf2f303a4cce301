import { Logger, type LoggerService } from '@nestjs/common';
import { dirname, join } from 'node:path';
import { VERSION } from '#libs/config';
import { type ObservedSmsGateway, SMS_PORTS, SHUTDOWN_NOTICES } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { Complaints } from '#libs/nest-kit';
import { Allowances } from './accounts/allowances.js';
import { Credentials } from './accounts/credentials.js';
import { Configuration, type TlsKeyPair, type LoadedConfiguration } from './configuration/configuration.js';
import { Dispatcher } from './dispatch/dispatcher.js';
import { HttpListener } from './http/http-listener.js';
import { Intake } from './intake/intake.js';
import { JournalClient } from './journal/journal-client.js';
import { LinkSet } from './links/link-set.js';
import { openTransport } from './links/open-transport.js';
import { MailListener } from './mail/mail-listener.js';
import { Notices } from './notices/notices.js';
import { BindPromises } from './links/bind-promises.js';
import { Inbox } from './received/inbox.js';
import { Received } from './received/received.js';
import { SmppListener } from './smpp/smpp-listener.js';
import { MessageStore } from './spool/message-store.js';
import { NodeLock } from './node-lock.js';
import { OutageMode } from './outage-mode.js';
import { Spool } from './spool/spool.js';
import type { Health } from './http/health.controller.js';

const BEAT_MS = 1000;
const LOST_CLAIMS_MAX = 1000;
/** On shutdown, how long to wait for work in progress before leaving it to other gateways. */
const DRAIN_MS = 15_000;
/**
 * How long the gateway still accepts requests after maintenance has begun. Requests keep arriving on open connections,
 * and from directors that learn of the maintenance late.
 */
const GRACE_MS = 10_000;

export interface Ports {
  readonly http: number;
  readonly smpp: number;
  readonly smppTls: number;
}

const smppKeyPair = ({ keyPair, file }: LoadedConfiguration): TlsKeyPair =>
  keyPair ?? { cert: file.certificatePem, key: file.keyPem };

/** Creates and connects all components of one gateway. */
export class Gateway {
  ports: Ports = { http: 0, smpp: 0, smppTls: 0 };
  private readonly logger = new Logger('Gateway');
  private readonly lock = new NodeLock();
  private readonly configuration: Configuration;
  private readonly journal: JournalClient;
  private readonly links: LinkSet;
  private readonly dispatcher: Dispatcher;
  private readonly spool: Spool;
  private readonly outage: OutageMode;
  private readonly inbox: Inbox;
  private readonly received: Received;
  private readonly allowances = new Allowances();
  private readonly credentials: Credentials;
  private readonly intake: Intake;
  private readonly smpp: SmppListener;
  private readonly mail: MailListener;
  private readonly notices: Notices;
  private readonly http: HttpListener;
  private closesAtMs: number | null = null;
  private timer: NodeJS.Timeout | undefined;
  private isBeating = false;
  private isStopping = false;
  private counted = { accepted: 0, atMs: performance.now() };
  private oldestSeconds = 0;

  constructor(path: string) {
    const complaints = (): Complaints => new Complaints(this.logger);
    const complain =
      (own = complaints()) =>
      (complaint: string): void =>
        own.warn(complaint);
    const now = (): LoadedConfiguration => this.configuration.now;
    this.configuration = new Configuration(path, complaints(), (settled) => {
      this.links.configure(settled.section);
      this.smpp.recheckAccounts();
      this.smpp.setCertificate(smppKeyPair(settled));
      this.closesAtMs = this.isDraining ? (this.closesAtMs ?? performance.now() + GRACE_MS) : null;
      this.http.keepAlive(!this.isDraining);
      if (this.isDraining) void this.smpp.endBinds();
      // Open new ports and ask for new links now, unless the gateway has not started yet.
      if (this.timer !== undefined) this.beat();
    });
    this.journal = new JournalClient({
      access: () => now().file,
      complaints: complaints(),
      onNews: (news) => (news === 'notices' ? this.notices.wake() : this.dispatcher.noteQueuedMessages()),
      onLoss: () => this.links.dropLeased(),
    });
    const promises = new BindPromises({
      machineId: () => now().file.machineId,
      section: () => now().section,
      mayWorkAlone: () => now().section.spool !== undefined && !this.journal.isExpelled,
      nowMs: () => performance.now(),
    });
    this.links = new LinkSet({
      promises,
      machineId: () => now().file.machineId,
      open: (link) =>
        openTransport(
          link,
          this.received.eventsOf(link, () => this.dispatcher.requestRouting()),
          join(dirname(path), 'modems'),
        ),
    });
    this.spool = new Spool({
      directory: () => join(dirname(path), 'spool', now().file.machineId),
      limits: () => now().section.spool,
      onQueued: (id) => this.outage.sender.enqueue(id),
      complain: complain(),
    });
    const { journal, links, allowances, spool } = this;
    const store = new MessageStore(journal, spool);
    const dispatcher = new Dispatcher({
      journal,
      spool,
      links,
      now,
      findOriginal: (message) => this.outage.peers.findOriginal(message, journal.fault === null),
      complaints: complaints(),
    });
    const inbox = new Inbox({ journal, store, dispatcher, now, complaints: complaints() });
    [this.dispatcher, this.inbox] = [dispatcher, inbox];
    this.received = new Received({ store, dispatcher, inbox });
    this.outage = new OutageMode({
      now,
      journal,
      spool,
      links,
      promises,
      dispatcher,
      inbox,
      allowances,
      complain: complain(),
    });
    this.credentials = new Credentials(() => now().accounts);
    const isClosed = (): boolean => this.isClosed;
    this.intake = new Intake({ now, dispatcher: this.dispatcher, allowances, isClosed });
    const { credentials, intake, configuration, received } = this;
    this.http = new HttpListener(
      { credentials, intake, store, configuration, received, health: () => this.describeHealth() },
      complain(),
    );
    this.smpp = new SmppListener({
      credentials: this.credentials,
      allowances,
      intake: this.intake,
      store,
      refusal: () => this.refusal,
      accounts: () => now().accountsById,
      complain: complain(),
    });
    this.mail = new MailListener({
      credentials: this.credentials,
      intake: this.intake,
      refusal: () => this.refusal,
      accounts: () => now().accountsById,
      complain: complain(),
    });
    this.notices = new Notices({ journal, smpp: this.smpp, now, complaints: complaints() });
  }

  /** Rejects if the configuration file cannot be read, the node already runs a gateway, or a port is in use. */
  async start(logger: LoggerService | false): Promise<void> {
    await this.configuration.start();
    const { machineId, ports } = this.configuration.now.file;
    await this.lock.acquire(machineId);
    // The first request can repeat, look up or cancel a message that an earlier process has left in the spool.
    await this.spool.open();
    this.ports = {
      http: await this.http.listen(ports.http, logger),
      smpp: await this.smpp.listen(ports.smpp, null),
      smppTls: await this.smpp.listen(ports.smppTls, smppKeyPair(this.configuration.now)),
    };
    // Only a gateway that has got its ports may take over the node's session at the journal.
    this.outage.start();
    this.journal.start();
    this.dispatcher.start();
    this.timer = setInterval(() => this.beat(), BEAT_MS);
    this.beat();
    this.logger.log(
      `Accepting messages by HTTP on port ${this.ports.http}, by SMPP on ${this.ports.smpp} and ${this.ports.smppTls}`,
    );
  }

  /** Stops accepting messages, finishes the work in progress, and leaves the rest to other gateways. */
  async stop(): Promise<void> {
    this.isStopping = true;
    this.http.keepAlive(false);
    this.notices.stop();
    const drained = this.drain().catch((error: unknown) =>
      this.logger.warn(`Some work was not finished before shutdown: ${messageOf(error)}`),
    );
    await Promise.race([drained, new Promise((resolve) => setTimeout(resolve, DRAIN_MS).unref())]);
    clearInterval(this.timer);
    this.configuration.stop();
    await this.journal.stop();
    await this.http.stop();
    await this.outage.stop();
    this.lock.release();
  }

  private async drain(): Promise<void> {
    await Promise.all([this.smpp.stop(), this.mail.stop()]);
    await Promise.all([this.outage.drain(), this.dispatcher.stop()]);
    await this.links.stop();
    this.outage.reportNow();
    if (this.journal.fault === null) await this.journal.request('close', {});
  }

  private get isDraining(): boolean {
    const { section, file } = this.configuration.now;
    return this.isStopping || section.draining?.includes(file.machineId) === true;
  }

  private get isClosed(): boolean {
    return this.isStopping || (this.closesAtMs !== null && performance.now() > this.closesAtMs);
  }

  private updateListeners(): void {
    const { keyPair, file } = this.configuration.now;
    this.mail.updatePorts(keyPair);
    this.http.updateHttps(file.ports.https ?? SMS_PORTS.https, keyPair);
    this.http.updateFurtherPorts(new Set(file.section.accounts.flatMap(({ httpPort }) => httpPort ?? [])));
    if (this.isClosed) this.http.closeIdle();
  }

  /** Why the gateway refuses messages now, or null if it accepts them. */
  private get refusal(): string | null {
    if (this.isDraining) return SHUTDOWN_NOTICES.smsGateway;
    const { fault, isDown, storeRefusal } = this.journal;
    if (fault !== null && !isDown) return `Messages cannot be stored: ${fault}.`;
    const journalRefusal = fault ?? storeRefusal;
    const spoolRefusal = this.spool.refusal;
    if (journalRefusal === null || spoolRefusal === null) return null;
    return `Messages cannot be stored: ${journalRefusal}, and ${spoolRefusal}.`;
  }

  private describeHealth(): ReturnType<Health> {
    return { refusal: this.refusal, configuration: this.links.isAnyStarting ? null : this.configuration.now.digest };
  }

  private beat(): void {
    if (!this.isStopping) this.updateListeners();
    if (this.isBeating) return;
    this.isBeating = true;
    void this.sendHeartbeat()
      .catch((error: unknown) => this.logger.debug(`A heartbeat to the journal failed: ${messageOf(error)}`))
      .finally(() => (this.isBeating = false));
  }

  private async sendHeartbeat(): Promise<void> {
    const { journal, links, allowances, dispatcher, notices } = this;
    const { wishes, releases } = links.wishes();
    const { keepDays } = this.configuration.now.section.settings;
    const lostClaims = [...journal.lostClaims].slice(0, LOST_CLAIMS_MAX);
    const askedMs = performance.now();
    const answer = await journal.request('beat', { status: this.status(), keepDays, wishes, releases, lostClaims });
    for (const call of lostClaims) journal.lostClaims.delete(call);
    // If the response took longer than the lease lasts, the lease has already expired, and the gateway must not bind.
    if (!journal.hasLease) return;
    links.applyHeartbeat(answer, releases, performance.now() - askedMs);
    allowances.applyCounts(answer.accepted, answer.binds, answer.demand);
    if (typeof answer.keepBinds === 'number') this.smpp.keepBinds(answer.keepBinds);
    this.oldestSeconds = answer.queued.reduce((most, { oldestSeconds }) => Math.max(most, oldestSeconds), 0);
    this.outage.applyHeartbeat(answer);
    dispatcher.requestRouting();
    notices.wake();
    if (!this.isStopping) void this.inbox.storeOverdue();
  }

  private status(): ObservedSmsGateway {
    const now = new Date();
    const { accepted, atMs } = this.counted;
    this.counted = { accepted: this.intake.count, atMs: performance.now() };
    const links = this.links.observed(now);
    const { refusal } = this;
    return {
      at: now.toISOString(),
      version: VERSION,
      links,
      state: this.isDraining ? 'draining' : refusal === null ? 'serving' : 'refusing',
      detail: (refusal ?? 'The gateway is accepting messages.').slice(0, 300),
      binds: this.allowances.binds(),
      demand: this.allowances.demand(),
      acceptedPerSecond: ((this.counted.accepted - accepted) * 1000) / Math.max(1, this.counted.atMs - atMs),
      queued: links.reduce((sum, { queued }) => sum + queued, 0),
      oldestQueuedSeconds: this.oldestSeconds,
      ...this.outage.describe(),
    };
  }
}
