import { SITE_UIDS } from '#libs/domain';
import { type BackgroundProcesses, hasHandledSignal, type ProcessStatus, ProcessTree } from '#libs/host';
import type { MailPlaces, MailProgram } from '#libs/mail';
import type { RunningProgram } from '../daemons/running-program.js';
import { createDaemonHome, type DaemonContext, type DaemonHome } from '../daemons/daemon.js';
import type { ProcessPort } from '../daemons/supervised-program.js';
import { type Failure, throwFirstFailure } from '../machine-state/part.js';
import { until } from '../shared/until.js';
import { hasBayesStore } from './bayes-store.js';
import { createMailDaemons, type MailDaemons, type MailPlacement } from './mail-daemons.js';
import { waitForRspamdWorkers } from './rspamd-workers.js';

export interface MailServersOptions extends Omit<DaemonContext, 'host'> {
  /** The agent's directory for its records of the processes, and for what they print. */
  readonly state: string;
  readonly places: MailPlaces;
  readonly processes: ProcessPort & Pick<BackgroundProcesses, 'signalLeader'>;
}

export interface MailTrouble {
  readonly isStarting: boolean;
  readonly reason: string;
}

/** The programs that only the holder of the role runs, in the order of their start. */
const OF_HOLDER = ['mail-guard', 'dovecot', 'postfix'] as const;
const START_SECONDS = 60;
const SHARED_PROCESSES = ['lmtp', 'quota-status'];

/** The processes of the mail service. rspamd also runs on standbys, because its start would prolong a failover. */
export class MailServers {
  /** As of the last search for stuck deliveries. */
  imapSessionCount = 0;
  private readonly home: DaemonHome;
  private readonly daemons: MailDaemons;
  private wakeCounts = new Map<number, number>();
  /** Null unless the programs of the holder should run. */
  private service: MailPlacement | null = null;

  constructor(private readonly options: MailServersOptions) {
    this.home = createDaemonHome(options.state, options);
    this.daemons = createMailDaemons(this.home, options.places, () => {
      if (this.service === null) throw new Error('this node has given the role of the mail service up');
      return this.service;
    });
  }

  load(): Promise<void> {
    return this.home.records.load();
  }

  /** Starts or stops rspamd. Returns why that failed, or null. */
  async setFiltering(isOn: boolean): Promise<string | null> {
    const { rspamd, 'mail-bayes': bayes } = this.daemons;
    // Mail is filtered without this Redis, too, so its failure must not move the role.
    await (isOn && hasBayesStore() ? bayes.run() : bayes.stop());
    const [failure] = await (isOn ? rspamd.run() : rspamd.stop());
    return failure?.message ?? null;
  }

  /** Starts what is not running. Returns why a program does not run, or null. */
  async serve(service: MailPlacement): Promise<string | null> {
    this.service = service;
    const [failure] = await this.settle(OF_HOLDER);
    return failure?.message ?? OF_HOLDER.flatMap((name) => this.daemons[name].describeCrashLoop() ?? [])[0] ?? null;
  }

  /** Starts the programs that do not need the queue. `serve` reports their failures. */
  async startWithoutQueue(service: MailPlacement): Promise<void> {
    this.service = service;
    await this.settle(OF_HOLDER.filter((name) => name !== 'postfix'));
  }

  async stopServing(): Promise<void> {
    this.service = null;
    throwFirstFailure(await this.settle(OF_HOLDER.toReversed()));
  }

  isRunning(program: MailProgram): Promise<boolean> {
    return this.daemons[program].isRunning();
  }

  isAnswering(program: MailProgram): Promise<boolean> {
    return this.daemons[program].isAnswering();
  }

  async waitForAnswer(program: MailProgram, signal: AbortSignal): Promise<void> {
    const daemon = this.daemons[program];
    const isAnswering = (): Promise<boolean> => (signal.throwIfAborted(), daemon.isAnswering());
    if (!(await until(isAnswering, START_SECONDS, this.options.clock)))
      throw new Error(`${daemon.title} does not answer.`);
  }

  /** Returns what the probes have found, without waiting for one. Null if the program works. */
  findTrouble(program: MailProgram): MailTrouble | null {
    const daemon = this.daemons[program];
    const { isStarting, isSilent } = daemon.health();
    if (isStarting) return { isStarting, reason: `${daemon.title} is starting.` };
    return isSilent ? { isStarting, reason: `${daemon.title} does not answer.` } : null;
  }

  async reload(program: MailProgram): Promise<void> {
    const daemon = this.daemons[program];
    const process = daemon.recordedProcess();
    if (process === null) return;
    if (program === 'rspamd') await waitForRspamdWorkers(process, this.options.clock);
    await this.options.processes.signalLeader(process, 'SIGHUP');
    // rspamd reads the files about domains and mailboxes without a reload.
    if (program === 'rspamd') return;
    this.options.effects?.expect(
      `${daemon.title} has not loaded its new configuration yet.`,
      () => hasHandledSignal(process.pid, 'SIGHUP'),
      { isReload: true },
    );
  }

  /** Ends the IMAP and POP3 sessions of these sites, and the deliveries to them. Clients and Postfix try again. */
  endSessionsOf(uids: ReadonlySet<number>): Promise<void> {
    return this.killInDovecot(({ uid }) => uids.has(uid));
  }

  /**
   * Ends the deliveries and quota checks that have done nothing since the last call. A site can make them hang for good,
   * such as with a FIFO in its mailbox, and all sites share these processes.
   */
  async endStuckDeliveries(): Promise<void> {
    const [earlier, seen] = [this.wakeCounts, new Map<number, number>()];
    this.wakeCounts = seen;
    let sessionCount = 0;
    await this.killInDovecot(({ pid, name, uid, wakeCount }) => {
      if (name === 'imap') sessionCount += 1;
      if (!SHARED_PROCESSES.includes(name) || uid < SITE_UIDS.first) return false;
      seen.set(pid, wakeCount);
      return earlier.get(pid) === wakeCount;
    });
    this.imapSessionCount = sessionCount;
  }

  async programs(): Promise<RunningProgram[]> {
    return (await Promise.all(Object.values(this.daemons).map((daemon) => daemon.programs()))).flat();
  }

  /** The role can be lost while a program starts, so each program follows the state at its own turn. */
  private async settle(names: readonly (keyof MailDaemons)[]): Promise<Failure[]> {
    const failures: Failure[] = [];
    for (const daemon of names.map((name) => this.daemons[name]))
      failures.push(...(await (this.service === null ? daemon.stop() : daemon.run())));
    return failures;
  }

  private async killInDovecot(isDoomed: (member: ProcessStatus) => boolean): Promise<void> {
    const process = this.daemons.dovecot.recordedProcess();
    if (process !== null) await (await ProcessTree.find(process)).killMembers(isDoomed);
  }
}
