import { Resolver } from 'node:dns/promises';
import { rm } from 'node:fs/promises';
import { DNS_HEALTH } from '#libs/contracts';
import type { SitePort } from '#libs/host';
import { PortConflict } from '../daemons/port-conflict.js';
import type { ServiceDefinition } from '../daemons/service-catalogue.js';
import { ServiceRecords } from '../daemons/service-records.js';
import { ServiceSupervisor, type ServiceSupervisorOptions } from '../daemons/service-supervisor.js';
import { StateDirectory } from '../shared/state-directory.js';

export interface KnotServerOptions extends Pick<
  ServiceSupervisorOptions,
  'processes' | 'clock' | 'random' | 'onChange'
> {
  /** The agent's directory for its record of the process, and for Knot's log. */
  readonly state: string;
  /** The directory for the files that Knot reads and writes. */
  readonly directory: string;
  readonly port: number;
  readonly host: Pick<SitePort, 'holders'>;
  readonly bootId: string;
}

const NAME = 'knot';
const STOP_SECONDS = 5;
const QUESTION = { timeout: 1000, tries: 1 };

/** The process of Knot DNS. */
export class KnotServer {
  private readonly records: ServiceRecords;
  private readonly supervisor: ServiceSupervisor;
  private readonly conflict: PortConflict;

  constructor(private readonly options: KnotServerOptions) {
    const { state, directory, bootId, processes, clock, random, onChange } = options;
    const argv: ServiceDefinition['argv'] = ['/usr/sbin/knotd', '--config', `${directory}/knot.conf`];
    const services = new Map([[NAME, { name: NAME, argv, env: {}, cwd: '/', stopTimeoutSeconds: STOP_SECONDS }]]);
    const catalogue = { read: () => Promise.resolve({ services, faults: [] }) };
    const records = new ServiceRecords(new StateDirectory(state), bootId);
    this.records = records;
    this.conflict = new PortConflict(options.port, options.host, clock);
    this.supervisor = new ServiceSupervisor({
      records,
      catalogue,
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

  /** Returns null if Knot is not running. */
  async findPid(): Promise<number | null> {
    const server = this.records.process(NAME);
    return server !== null && (await this.options.processes.isAlive(server)) ? server.pid : null;
  }

  /** Returns why Knot cannot be started, or null. */
  async start(): Promise<string | null> {
    const conflict = await this.conflict.find();
    if (conflict !== null) return conflict;
    // After a power cut, another program can have the pid in this file, and Knot would then refuse to start.
    await rm(`${this.options.directory}/data/knot.pid`, { force: true });
    const [failure] = await this.supervisor.reconcile([{ name: NAME, enabled: true }]);
    return failure === undefined ? null : `Knot ${failure.message}`;
  }

  async stop(): Promise<void> {
    if (this.records.process(NAME) !== null) await this.supervisor.reconcile([{ name: NAME, enabled: false }]);
  }

  /** Asks the question of the directors' health checks. A refusal is an answer, too. */
  async isAnswering(): Promise<boolean> {
    const resolver = new Resolver(QUESTION);
    resolver.setServers([`127.0.0.1:${this.options.port}`]);
    return resolver.resolveTxt(DNS_HEALTH.name).then(
      () => true,
      (error: unknown) => error instanceof Error && 'code' in error && error.code === 'EREFUSED',
    );
  }
}
