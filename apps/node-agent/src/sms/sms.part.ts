import { stat } from 'node:fs/promises';
import { type MachineState, SMS_PORTS, type SmsGatewayFile, type SmsSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Membership } from '../identity/identity.js';
import type { Failure, MachinePart, PartResult } from '../machine-state/part.js';
import type { RunningProgram } from '../daemons/running-program.js';
import { FrozenPrograms, LONG_FREEZE_SECONDS } from '../daemons/frozen-programs.js';
import type { ServiceDefinition } from '../daemons/service-catalogue.js';
import { ServiceRecords } from '../daemons/service-records.js';
import { type ProcessPort, type ServiceStatus, ServiceSupervisor } from '../daemons/service-supervisor.js';
import type { Clock } from '../shared/clock.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { GatewayHome } from './gateway-home.js';

export interface SmsPartOptions {
  /** A separate directory for the gateway's configuration, process records and log. */
  readonly directory: StateDirectory;
  /** The gateway's program. */
  readonly program: string;
  readonly member: () => Membership | null;
  readonly processes: ProcessPort;
  readonly clock: Clock;
  readonly random: () => number;
  readonly bootId: string;
  readonly onChange: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
}

const NAME = 'sms-gateway';
const STARTED = 'started-from';
/** How long a gateway gets to stop. This is longer than it needs to finish the messages in progress. */
const STOP_SECONDS = 20;
/**
 * How long a draining gateway keeps running. In this time, the next reconciliation makes it drain, and the default
 * health check takes it out.
 */
const DRAIN_MS = 10_000;

/** Runs and configures this node's SMS gateway. The gateway keeps running while the agent is stopped. */
export class SmsPart implements MachinePart {
  readonly id = 'sms';
  readonly name = 'SMS gateway';
  private readonly records: ServiceRecords;
  private readonly supervisor: ServiceSupervisor;
  private readonly home: GatewayHome;
  private text: string | null = null;
  private startedFrom: string | null = null;
  private ending: Promise<void> | null = null;
  private isDraining = false;

  constructor(private readonly options: SmsPartOptions) {
    const { directory, bootId, processes, clock, random, onChange } = options;
    this.home = new GatewayHome(directory, options.program);
    this.records = new ServiceRecords(directory, bootId);
    this.supervisor = new ServiceSupervisor({
      frozen: new FrozenPrograms(clock, LONG_FREEZE_SECONDS),
      records: this.records,
      processes,
      clock,
      random,
      stateDir: directory.path,
      onChange,
      catalogue: { read: async () => ({ services: new Map([[NAME, await this.definition()]]), faults: [] }) },
    });
  }

  async load(): Promise<void> {
    await this.records.load();
    this.text = await this.home.read();
    this.startedFrom = await this.options.directory.read(STARTED);
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const section = document?.sections?.sms;
    const steps: string[] = [];
    const aim = section === undefined ? '' : `${document?.epoch ?? 0} ${document?.revision ?? 0}`;
    try {
      const failures =
        section === undefined ? await this.leave(document === null, steps) : await this.serve(section, steps);
      return { aim, steps, failures };
    } catch (error) {
      return { aim, steps, failures: [{ subject: this.name, message: messageOf(error) }] };
    }
  }

  /** Takes the gateway out of service as maintenance does, because the node shuts down. */
  async drain(): Promise<void> {
    this.isDraining = true;
    if (await this.isRunning()) await this.options.clock.sleep(DRAIN_MS);
  }

  /** Lets the gateway finish its messages, and stops it. The next reconciliation would start it again. */
  async stopGateway(): Promise<void> {
    if (this.ending === null && (await this.isRunning())) this.end();
    await this.ending;
  }

  async programs(): Promise<RunningProgram[]> {
    const remedy = 'Its restart closes the connections of SMS clients. Reboot this node while another gateway is up.';
    const running = await this.supervisor.running();
    return running.map((one) => ({ ...one, restartIfHarmless: () => Promise.resolve({ remedy }) }));
  }

  private async serve(wanted: SmsSection, steps: string[]): Promise<readonly Failure[]> {
    const { directory, member, program } = this.options;
    if (this.ending !== null) return [pending()];
    const own = member();
    if (own === null) return [];
    const present = await markOf(program);
    if (present === null)
      throw new Error(`the gateway's program is missing: ${program}. Reinstall the agent's package.`);
    await this.home.prepare();
    const { machineId, clusterId, caPem, certificatePem, keyPem } = own;
    const section = this.isDraining ? { ...wanted, draining: [...(wanted.draining ?? []), machineId] } : wanted;
    const file: SmsGatewayFile = { machineId, clusterId, caPem, certificatePem, keyPem, ports: SMS_PORTS, section };
    const text = JSON.stringify(file);
    if (text !== this.text) {
      await this.home.write(text);
      this.text = text;
      steps.push('write the configuration of the SMS gateway');
    }
    if (this.startedFrom !== present) {
      if (await this.isRunning()) {
        // An upgrade has replaced the program. The other gateways handle the traffic during the restart.
        steps.push('stop the previous version of the SMS gateway');
        this.end();
        return [pending()];
      }
      await directory.write(STARTED, present);
      this.startedFrom = present;
    }
    if (!(await this.isRunning())) await this.home.copyProgram();
    return this.supervisor.reconcile([{ name: NAME, enabled: true }]);
  }

  /**
   * Stops the gateway and removes its files, if it was ever configured. `isLast` means that the node is leaving the
   * cluster.
   */
  private async leave(isLast: boolean, steps: string[]): Promise<readonly Failure[]> {
    if (this.text === null && this.startedFrom === null) return [];
    if (this.ending === null && (await this.isRunning())) {
      steps.push('stop the SMS gateway');
      this.end();
    }
    if (isLast) await this.ending;
    if (this.ending !== null) return [pending()];
    await this.home.clear();
    await this.options.directory.remove(STARTED);
    [this.text, this.startedFrom] = [null, null];
    return [];
  }

  /** Stops the gateway in the background, because its graceful shutdown takes longer than the reconciler can wait. */
  private end(): void {
    this.ending = this.supervisor
      .reconcile([{ name: NAME, enabled: false }])
      .then(() => undefined)
      .finally(() => (this.ending = null));
  }

  private async isRunning(): Promise<boolean> {
    const process = this.records.process(NAME);
    return process !== null && (await this.options.processes.isAlive(process));
  }

  private async definition(): Promise<ServiceDefinition> {
    return { name: NAME, argv: await this.home.argv(), env: {}, cwd: this.home.path, stopTimeoutSeconds: STOP_SECONDS };
  }
}

const pending = (): Failure => ({
  subject: 'SMS gateway',
  message: 'it is finishing its work before it stops',
  isPending: true,
});

/** A value that changes when the program file is replaced. Null if the file does not exist. */
const markOf = (path: string): Promise<string | null> =>
  stat(path).then(
    ({ ino, mtimeMs, size }) => `${ino} ${mtimeMs} ${size}`,
    () => null,
  );
