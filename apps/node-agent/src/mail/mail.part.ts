import { existsSync } from 'node:fs';
import { rm, statfs } from 'node:fs/promises';
import {
  type MachineReport,
  type MachineState,
  type MailSection,
  MESSAGE_MAX_MEGABYTES,
  type ObservedMailServer,
  type ServedMailbox,
  type ServedSite,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { imapSessionLimitOf, type MailPlan, type MailSite } from '#libs/mail';
import type { RoleDriver } from '#libs/redundancy';
import type { Failure, MachinePart, PartResult, PartWarning } from '../machine-state/part.js';
import type { RunningProgram } from '../daemons/running-program.js';
import { oneLine } from '../shared/one-line.js';
import { isBeingMoved } from '../shared/site-states.js';
import type { StoreStates } from '../storage/store-states.js';
import { MailConfiguration, type MailConfigurationOptions, readNodeSize } from './mail-configuration.js';
import { MailHolder } from './mail-holder.js';
import { MailQueue } from './mail-queue.js';
import { MailServers, type MailServersOptions, type MailTrouble } from './mail-servers.js';
import { toMailSite } from './mail-sites.js';
import { MailboxJobs } from './mailbox-jobs.js';
import { MailboxUsage } from './mailbox-usage.js';
import type { ResolverWatch } from './resolver-watch.js';
import { SingleService, type SingleServiceOptions } from './single/single-service.js';

export interface MailPartOptions extends MailServersOptions, MailConfigurationOptions, SingleServiceOptions {
  readonly stores: StoreStates;
  readonly resolvers: Pick<ResolverWatch, 'findSilence'>;
  /** Names a program that has one of the mail ports, or returns null. */
  readonly findPortConflict: () => Promise<string | null>;
}

const SESSIONS_WARNING_SHARE = 0.9;
const STILL_SINGLE = 'The mail servers that ran without a writer role have not stopped yet.';
const NOT_CONFIGURED = 'This node is not part of the mail service.';
/** With less free space on the node's own disk, Postfix refuses all mail. */
const SPOOL_MIN_BYTES = 1.5 * MESSAGE_MAX_MEGABYTES * 2 ** 20;

/**
 * Keeps this node ready to run the mail service, and runs it while the node is the only mail node or holds the service's
 * writer role. A fault is reported, but is no failure of the document, so that it does not hold up the node's other
 * changes.
 */
export class MailPart implements MachinePart {
  readonly id = 'mail';
  readonly name = 'mail service';
  readonly queue: MailQueue;
  readonly single: SingleService;
  readonly configuration: MailConfiguration;
  readonly usage = new MailboxUsage();
  readonly jobs = new MailboxJobs();
  readonly driver: RoleDriver = {
    standBy: async () => {
      if (this.single.isInUse) return STILL_SINGLE;
      await this.deactivate();
      return this.findTrouble()?.reason ?? null;
    },
    activate: async (_role, term) => {
      if (this.single.isInUse) throw new Error(STILL_SINGLE);
      this.isHolder = true;
      await this.holder.activate(this.requirePlan().service, term);
    },
    serve: async () => {
      this.holderTrouble = await this.holder.serve(this.requirePlan()).catch(messageOf);
      const trouble = this.findTrouble();
      // After a restart of the agent, rspamd counts as starting until it was asked.
      return this.holderTrouble ?? (trouble === null || trouble.isStarting ? null : trouble.reason);
    },
    deactivate: () => this.deactivate(),
    forget: () => this.deactivate(),
  };
  private readonly servers: MailServers;
  private readonly holder: MailHolder;
  private section: MailSection | undefined;
  private served: readonly ServedSite[] = [];
  private fault: string | null = null;
  private isHolder = false;
  private holderTrouble: string | null = null;

  constructor(private readonly options: MailPartOptions) {
    const { places, host, runner, clock } = options;
    const servers = new MailServers(options);
    this.servers = servers;
    this.configuration = new MailConfiguration(options, servers);
    this.queue = new MailQueue(places, host, runner);
    this.holder = new MailHolder({ servers, queue: this.queue, usage: this.usage, places, clock });
    this.single = new SingleService(options, {
      isHeldByRole: () => this.isHolder,
      isReady: () => this.configuration.plan !== null && this.findTrouble() === null,
      run: async (signal) => {
        if (!this.holder.isActive) await this.holder.activate(this.requirePlan().service, { signal });
        return this.holder.serve(this.requirePlan());
      },
      stop: () => this.holder.deactivate(),
    });
  }

  async load(): Promise<void> {
    await Promise.all([this.servers.load(), this.single.address.load()]);
  }

  programs(): Promise<RunningProgram[]> {
    return this.servers.programs();
  }

  /** Without `generation`, any generation counts. */
  hasMailbox(siteId: string, address: string, generation?: number): boolean {
    const isMeant = (one: ServedMailbox): boolean =>
      one.address === address && (generation === undefined || generation === (one.generation ?? 1));
    return (this.configuration.plan?.domains ?? []).some(
      (domain) => domain.siteId === siteId && domain.mailboxes.some(isMeant),
    );
  }

  /** Returns what the servers are configured with. Throws unless they run on this node. */
  requireServedPlan(): MailPlan {
    if (!this.holder.isActive) throw new Error('This node does not run the mail service at the moment.');
    return this.requirePlan();
  }

  /**
   * Call this after a store was mounted again. Dovecot recognises a file by its device number, which changes with the
   * mount. A process that has used the old mount can then wait for its own lock, and block the mailbox for all clients.
   */
  endSessionsOn(store: string): Promise<void> {
    return this.servers.endSessionsOf(
      new Set(this.served.filter((site) => site.store === store).map(({ uid }) => uid)),
    );
  }

  /** Also finds a site that has no mail domain yet, or none any more. */
  findSite(siteId: string): MailSite | undefined {
    const site = this.served.find(({ id }) => id === siteId);
    const faults = site && { failedStores: this.listFailedStores([site]), fullSites: [] };
    return site && faults && toMailSite(site, this.options.places.stores, faults);
  }

  report(): Pick<MachineReport, 'mailServer'> {
    if (this.section === undefined) return {};
    const { state, detail } = this.describeState();
    const mode = this.single.isWanted ? { isSingle: true } : {};
    const { plan } = this.configuration;
    const fullMailboxes = plan !== null && this.holder.isActive ? this.usage.listFull(plan) : undefined;
    const counts = { queuedCount: this.holder.queuedCount, ...(fullMailboxes && { fullMailboxes }) };
    return { mailServer: { state, detail: oneLine(detail, 500), ...counts, ...mode } };
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const { mail: section, singleMail, sites } = document?.sections ?? {};
    const served = sites?.served ?? [];
    const failedStores = section === undefined ? [] : this.listFailedStores(served);
    const faults = { failedStores, fullSites: this.holder.fullSites };
    const aim = `${document?.epoch ?? 0} ${document?.revision ?? 0} ${JSON.stringify(faults)}`;
    this.section = section;
    this.served = served;
    const failures = section === undefined || singleMail === undefined ? await this.stopSingle() : [];
    if (section === undefined) return { aim, steps: failures.length === 0 ? await this.remove() : [], failures };
    const steps: string[] = [];
    try {
      if (await this.configuration.apply(section, served, faults)) {
        steps.push('update the mail configuration');
        if (this.options.effects) this.holder.expectRestartFor(this.requirePlan().service, this.options.effects);
      }
      this.fault =
        (await this.servers.setFiltering(true)) ??
        (await this.options.findPortConflict()) ??
        (await this.findFullDisk());
    } catch (error) {
      this.fault = messageOf(error);
      // Dovecot may still deliver to a site that is about to move, so the move has to wait.
      const isSiteMoving = served.some(isBeingMoved);
      if ((this.isHolder || this.single.isInUse) && isSiteMoving)
        failures.push({ subject: this.name, message: this.fault });
    }
    if (singleMail !== undefined)
      this.single.keepRunning({ ...singleMail, address: section.address, isOnHold: section.isOnHold });
    return { aim, steps, failures, warnings: this.listWarnings(section) };
  }

  private listWarnings({ isOnHold }: MailSection): PartWarning[] {
    const { state, detail } = this.describeState();
    if (state !== 'starting' && state !== 'failed') return [];
    // A service is on hold for a whole recovery, which takes longer than an operation waits.
    const isPending = state === 'starting' && isOnHold !== true;
    return [
      { message: `${this.name}: ${detail}`, selectSettings: ({ mail, singleMail }) => [mail, singleMail], isPending },
    ];
  }

  /** The manager lets another node serve once this part has applied its document, so a slow stop must be a failure. */
  private async stopSingle(): Promise<Failure[]> {
    if (await this.single.stop()) return [];
    return [{ subject: this.name, message: `${STILL_SINGLE} ${this.single.trouble ?? ''}`.trim(), isPending: true }];
  }

  private async findFullDisk(): Promise<string | null> {
    const { data } = this.options.places;
    const { bavail, bsize } = await statfs(data);
    return bavail * bsize < SPOOL_MIN_BYTES ? `The disk of ${data} is full.` : null;
  }

  private requirePlan(): MailPlan {
    const { plan } = this.configuration;
    if (plan === null) throw new Error(this.fault ?? NOT_CONFIGURED);
    return plan;
  }

  /** Says why this node could not serve mail, whether or not it holds the role. */
  private findTrouble(): MailTrouble | null {
    if (this.section === undefined) return { isStarting: false, reason: NOT_CONFIGURED };
    if (this.section.isOnHold === true) return { isStarting: true, reason: 'The mail queue is being recovered.' };
    const reason = this.fault ?? this.describeFailedStore(this.section.store.name);
    return reason === null ? this.servers.findTrouble('rspamd') : { isStarting: false, reason };
  }

  private describeState(): Pick<ObservedMailServer, 'state' | 'detail'> {
    const trouble = this.findTrouble();
    const failure = this.single.isWanted ? this.single.trouble : this.holderTrouble;
    if (failure !== null) return { state: 'failed', detail: failure };
    if (trouble !== null) return { state: trouble.isStarting ? 'starting' : 'failed', detail: trouble.reason };
    if (!this.isHolder && !this.single.isWanted) return { state: 'standby', detail: '' };
    if (!this.holder.isActive) return { state: 'starting', detail: 'Postfix is starting.' };
    return { state: 'serving', detail: this.describeDegradation() ?? '' };
  }

  /** Says why the service is degraded although its servers run, or returns null. These faults cause no failover. */
  private describeDegradation(): string | null {
    if (this.holder.isQueueFull) return 'The queue has almost no free space, so mail is being refused.';
    const sessionLimit = imapSessionLimitOf(readNodeSize());
    if (this.servers.imapSessionCount >= SESSIONS_WARNING_SHARE * sessionLimit)
      return `Almost all of the ${sessionLimit} IMAP sessions that this node allows are open.`;
    return this.options.resolvers.findSilence();
  }

  /** The programs wait for a store that is in a failover, as they would on any other node. */
  private describeFailedStore(store: string): string | null {
    const { stores } = this.options;
    return stores.isAwaited(store) ? null : stores.troubleWith(store);
  }

  private listFailedStores(served: readonly ServedSite[]): string[] {
    return [...new Set(served.map(({ store }) => store))].filter((store) => this.describeFailedStore(store) !== null);
  }

  private async deactivate(): Promise<void> {
    this.holderTrouble = null;
    // The last call for a removed role can come after the single service has started.
    if (!this.single.isInUse) await this.holder.deactivate();
    this.isHolder = false;
  }

  private async remove(): Promise<string[]> {
    if (!existsSync(this.options.state)) return [];
    await this.deactivate();
    await this.servers.setFiltering(false);
    await this.configuration.remove();
    await rm(this.options.state, { recursive: true });
    return ['stop the mail service'];
  }
}
