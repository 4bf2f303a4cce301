import type { JournalAnswer, ObservedSmsGateway, PeerRequest, PeerStatus } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Allowances } from './accounts/allowances.js';
import type { LoadedConfiguration } from './configuration/configuration.js';
import type { Dispatcher } from './dispatch/dispatcher.js';
import { buildOwnMessage } from './journal/new-message.js';
import { type JournalClient, JournalUnavailable } from './journal/journal-client.js';
import type { LinkSet } from './links/link-set.js';
import type { Outlet } from './links/transport.js';
import type { BindPromises } from './links/bind-promises.js';
import { PeerListener } from './peers/peer-listener.js';
import { Peers } from './peers/peers.js';
import type { Inbox } from './received/inbox.js';
import { mergeSpool } from './spool/merge.js';
import { SpoolSender } from './spool/spool-sender.js';
import type { Spool } from './spool/spool.js';

export interface OutageModeOptions {
  readonly now: () => LoadedConfiguration;
  readonly journal: JournalClient;
  readonly spool: Spool;
  readonly links: LinkSet;
  readonly promises: BindPromises;
  readonly dispatcher: Dispatcher;
  readonly inbox: Inbox;
  readonly allowances: Allowances;
  readonly complain: (complaint: string) => void;
}

const POLL_MS = 100;
const REPORT_MS = 500;
const RECOVER_MS = 5000;
/** For how many heartbeats a fault of the spool is reported, so that the manager raises an alarm when it is back. */
const FAULT_REPORTS = 300;

const today = (): string => new Date().toISOString().slice(0, 10);

/** Keeps a gateway working while the journal is unavailable, and merges its spool afterwards. */
export class OutageMode {
  readonly sender: SpoolSender;
  readonly peers: Peers;
  private readonly listener: PeerListener;
  private timers: NodeJS.Timeout[] = [];
  private merging: Promise<void> | null = null;
  private isStopping = false;
  private faultReports = 0;
  private countedDay = today();

  constructor(private readonly options: OutageModeOptions) {
    const { now, journal, spool, links, promises, complain } = options;
    const file = (): LoadedConfiguration['file'] => now().file;
    this.peers = new Peers({ file, promises, status: () => this.describeForPeers() });
    this.listener = new PeerListener({ file, complain, answer: (peerId, request) => this.answer(peerId, request) });
    this.sender = new SpoolSender({
      spool,
      links: links.all,
      router: () => now().router,
      blocked: () => now().blocked,
      findOutlet: (linkId) => links.all.get(linkId)?.outlet ?? this.peers.findOutlet(linkId),
      isActive: () => journal.isDown && !this.isStopping,
    });
  }

  start(): void {
    const { spool } = this.options;
    const report = (): void => {
      this.listener.update();
      this.peers.report();
    };
    this.timers = [
      setInterval(() => this.poll(), POLL_MS),
      setInterval(report, REPORT_MS),
      setInterval(() => void spool.recover(), RECOVER_MS),
    ];
    report();
  }

  /** Finishes the messages in flight, and leaves as little as possible in the spool. */
  async drain(): Promise<void> {
    this.isStopping = true;
    while (this.sender.isBusy) await new Promise((resolve) => setTimeout(resolve, 20));
    await this.options.journal.runUnlessDown(() => this.merge()).catch(() => undefined);
  }

  /** Releases the other gateways from their promises for the links that this one has closed. */
  reportNow(): void {
    this.peers.report();
  }

  async stop(): Promise<void> {
    for (const timer of this.timers) clearInterval(timer);
    this.peers.stop();
    this.listener.stop();
    await this.options.spool.close();
  }

  applyHeartbeat({ optOutSerial }: JournalAnswer<'beat'>): void {
    const { spool, journal } = this.options;
    this.countedDay = today();
    this.faultReports = spool.fault === null ? 0 : this.faultReports + 1;
    if (this.faultReports > FAULT_REPORTS && spool.refusal === null) spool.fault = null;
    if (optOutSerial === undefined) return;
    void this.merge();
    // Older changes in the journal must not undo the opt-outs that are still in the spool.
    if (spool.deliveries.size === 0)
      void spool.optOuts.update(journal, optOutSerial).catch((error: unknown) => this.logError(error));
  }

  describe(): Pick<ObservedSmsGateway, 'spool' | 'unreachableIds'> {
    const { messages, fault } = this.options.spool;
    return { spool: { messages: messages.size, fault }, unreachableIds: this.peers.listUnreachable() };
  }

  private poll(): void {
    const { journal, links } = this.options;
    links.reviewBinds(journal.isDown);
    if (journal.isDown) this.replaceHeartbeat();
    this.sender.poll();
  }

  /** Gets from the other gateways what the journal's heartbeat normally reports. */
  private replaceHeartbeat(): void {
    const { links, dispatcher, allowances, promises, spool } = this.options;
    const isNewDay = this.countedDay !== today();
    this.countedDay = today();
    dispatcher.spoolPending();
    allowances.applyOutage(
      promises.listStatuses().flatMap(([, { binds }]) => binds),
      isNewDay,
    );
    for (const link of links.all.values()) {
      if (isNewDay) link.sentToday = 0;
      if (!link.isHeld)
        link.elsewhere = this.peers.findOutlet(link.id) === null ? null : { trouble: null, outstanding: 0 };
    }
    const { refusal } = spool;
    if (refusal !== null) spool.noteFault(refusal);
  }

  private merge(): Promise<void> {
    const { spool, journal, dispatcher, inbox } = this.options;
    this.merging ??= mergeSpool({
      spool,
      journal,
      waitForWrites: () => dispatcher.waitForWrites(),
      onJoined: (message) => inbox.storeJoined(message),
    })
      .catch((error: unknown) => this.logError(error))
      .finally(() => (this.merging = null));
    return this.merging;
  }

  private logError(error: unknown): void {
    if (!(error instanceof JournalUnavailable))
      this.options.spool.noteFault(`the spool cannot be synchronized with the journal: ${messageOf(error)}`);
  }

  private describeForPeers(): PeerStatus {
    const { journal, links, allowances, spool } = this.options;
    const held = [...links.all.values()].filter(({ isHeld }) => isHeld);
    return {
      hasJournal: !journal.isDown,
      claimedIds: [
        ...new Set([...links.listOwnIds(), ...(journal.isDown ? links.listOrphans().map(({ id }) => id) : [])]),
      ],
      links: held.map(({ id, trouble, outlet }) => ({ linkId: id, trouble, window: outlet?.window ?? 0 })),
      binds: allowances.binds(),
      optOuts: spool.listUnmergedOptOuts(),
      spooledCount: spool.messages.size,
    };
  }

  private async answer(peerId: string, request: PeerRequest): Promise<unknown> {
    const { now, journal, links, promises, spool, dispatcher } = this.options;
    switch (request.verb) {
      case 'status':
        if (journal.isDown) void spool.optOuts.apply(request.status.optOuts, true);
        return promises.answer(peerId, request.status, links.listOwnIds());
      case 'send':
        return (links.all.get(request.linkId)?.outlet ?? NO_OUTLET).send(request.message, request.sentPartIds);
      case 'find-original': {
        const repeat = await spool.findRepeat(request.message);
        return repeat?.is === 'known' ? repeat.as : null;
      }
      case 'alarm': {
        const { id, from, to, text } = request;
        const message = buildOwnMessage(
          { id, from, to, text, class: 'urgent', via: 'manager' },
          now().section.settings,
        );
        // Refuse instead of queueing, so that the watchdog on another node steps in.
        const working = new Map([...links.all].filter(([, { trouble }]) => trouble === null));
        if (now().router.choose(message, working).linkId === null) throw new Error('no SMS link works for this number');
        return dispatcher.accept(message);
      }
    }
  }
}

const NO_OUTLET: Outlet = {
  window: 0,
  send: () => Promise.resolve({ kind: 'postponed', reason: 'the other gateway has lost the link', isThrottled: false }),
};
