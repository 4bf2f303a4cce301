import type { MailSection } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { type BackgroundProcesses, type MemberStatus, ProcessTree } from '#libs/host';
import { type MailPlaces, mailPathsOf, type MailProgram, POSTFIX_MASTER } from '#libs/mail';
import type { RunningProgram } from '../daemons/running-program.js';
import type { ServiceDefinition } from '../daemons/service-catalogue.js';
import { ServiceRecords } from '../daemons/service-records.js';
import { type ProcessPort, ServiceSupervisor, type ServiceSupervisorOptions } from '../daemons/service-supervisor.js';
import { StateDirectory } from '../shared/state-directory.js';
import { guardScriptOf, RSPAMD_USER } from './mail-directories.js';

export interface MailServersOptions extends Pick<ServiceSupervisorOptions, 'clock' | 'random' | 'onChange'> {
  /** The agent's directory for its records of the processes, and for what they print. */
  readonly state: string;
  readonly places: MailPlaces;
  readonly processes: ProcessPort & Pick<BackgroundProcesses, 'signalLeader'>;
  readonly bootId: string;
}

export const PROGRAM_TITLES: Readonly<Record<MailProgram, string>> = {
  postfix: 'Postfix',
  dovecot: 'Dovecot',
  rspamd: 'rspamd',
};

/** The programs that only the holder of the role runs, in the order of their start. */
const OF_HOLDER = ['mail-guard', 'dovecot', 'postfix'];
const STOP_SECONDS = 3;
const SHARED_PROCESSES = ['lmtp', 'quota-status'];

/** The processes of the mail service. rspamd also runs on standbys, because its start would prolong a failover. */
export class MailServers {
  private readonly records: ServiceRecords;
  private readonly supervisor: ServiceSupervisor;
  private isFiltering = false;
  private wakeCounts = new Map<number, number>();
  /** Null unless the programs of the holder should run. */
  private service: Pick<MailSection, 'address' | 'hostName'> | null = null;

  constructor(private readonly options: MailServersOptions) {
    const { state, bootId, processes, clock, random, onChange } = options;
    this.records = new ServiceRecords(new StateDirectory(state), bootId);
    this.supervisor = new ServiceSupervisor({
      records: this.records,
      catalogue: { read: () => Promise.resolve({ services: this.define(), faults: [] }) },
      byRole: (name) => (name === 'rspamd' ? this.isFiltering : this.service !== null),
      findTree: (process) => ProcessTree.find(process),
      stateDir: state,
      processes,
      clock,
      random,
      onChange,
    });
  }

  load(): Promise<void> {
    return this.records.load();
  }

  /** Starts or stops rspamd. Returns why it does not run, or null. */
  setFiltering(isOn: boolean): Promise<string | null> {
    this.isFiltering = isOn;
    return this.supervisor.settle(['rspamd']);
  }

  /** Starts what is not running. Returns why a program does not run, or null. */
  async serve(service: Pick<MailSection, 'address' | 'hostName'>): Promise<string | null> {
    this.service = service;
    return (await this.supervisor.settle(OF_HOLDER)) ?? this.supervisor.describeCrashLoop(OF_HOLDER);
  }

  async stopServing(): Promise<void> {
    this.service = null;
    await this.supervisor.settle(OF_HOLDER.toReversed());
  }

  async isRunning(program: MailProgram): Promise<boolean> {
    return (await this.supervisor.running()).some(({ name }) => name === program);
  }

  async reload(program: MailProgram): Promise<void> {
    const process = this.records.process(program);
    if (process !== null) await this.options.processes.signalLeader(process, 'SIGHUP');
  }

  /** The program is started again, as after a crash. */
  kill(program: MailProgram): Promise<void> {
    return this.supervisor.kill([program]);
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
    await this.killInDovecot(({ pid, name, uid, wakeCount }) => {
      if (!SHARED_PROCESSES.includes(name) || uid < SITE_UIDS.first) return false;
      seen.set(pid, wakeCount);
      return earlier.get(pid) === wakeCount;
    });
  }

  async programs(): Promise<RunningProgram[]> {
    const running = await this.supervisor.running();
    return Object.entries(PROGRAM_TITLES).flatMap(([program, name]) => {
      const pid = running.find((one) => one.name === program)?.pid;
      const restartIfHarmless = (): Promise<'restarted'> =>
        this.supervisor.control(program, 'restart').then(() => 'restarted');
      return pid === undefined ? [] : [{ name, pid, restartIfHarmless }];
    });
  }

  private async killInDovecot(isDoomed: (member: MemberStatus) => boolean): Promise<void> {
    const process = this.records.process('dovecot');
    if (process !== null) await (await ProcessTree.find(process)).killMembers(isDoomed);
  }

  private define(): Map<string, ServiceDefinition> {
    const { places } = this.options;
    const paths = mailPathsOf(places);
    const { address = '', hostName = '' } = this.service ?? {};
    // Dovecot then takes the lock files of a dead holder for its own, and does not wait two minutes for them.
    const ofDovecot = { DOVECOT_HOSTNAME: hostName };
    const directories = ['DBDIR', 'RUNDIR'].map((name) => `--var=${name}=${paths.rspamdData}`);
    const commands: Readonly<Record<string, ServiceDefinition['argv']>> = {
      'mail-guard': ['/usr/bin/perl', guardScriptOf(places), address, paths.postfixPid, paths.dovecotPid],
      dovecot: ['/usr/sbin/dovecot', '-F', '-c', paths.dovecotConfig],
      postfix: [POSTFIX_MASTER, '-c', paths.postfix],
      rspamd: ['/usr/bin/rspamd', '-f', '-u', RSPAMD_USER, '-g', RSPAMD_USER, ...directories, '-c', `${paths.rspamd}/rspamd.conf`], // prettier-ignore
    };
    return new Map(
      Object.entries(commands).map(([name, argv]) => [
        name,
        { name, argv, env: name === 'dovecot' ? ofDovecot : {}, cwd: '/', stopTimeoutSeconds: STOP_SECONDS },
      ]),
    );
  }
}
