import { createHash } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { type MachineState, SMS_PORTS, type SmsGatewayFile, type SmsSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Membership } from '../identity/identity.js';
import type { Failure, MachinePart, PartResult } from '../machine-state/part.js';
import type { RunningProgram } from '../daemons/running-program.js';
import { createDaemonHome, Daemon, type DaemonContext } from '../daemons/daemon.js';
import { askSocket, COSTLY_RESTART, httpGet } from '../daemons/probe.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { GatewayHome } from './gateway-home.js';
import { askGatewayForConfiguration } from './ask-gateway.js';

export interface SmsPartOptions extends DaemonContext {
  /** A separate directory for the gateway's configuration, process records and log. */
  readonly directory: StateDirectory;
  /** The gateway's program. */
  readonly program: string;
  readonly member: () => Membership | null;
}

const STARTED = 'started-from';
const NOT_IN_FORCE = 'The SMS gateway has not loaded the change yet, or is still connecting a link.';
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
  private readonly daemon: Daemon;
  private readonly home: GatewayHome;
  private text: string | null = null;
  private startedFrom: string | null = null;
  private ending: Promise<void> | null = null;
  private isDraining = false;

  constructor(private readonly options: SmsPartOptions) {
    const { directory, program } = options;
    const remedy = 'Its restart closes the connections of SMS clients. Reboot this node while another gateway is up.';
    this.home = new GatewayHome(directory, program);
    this.daemon = new Daemon(createDaemonHome(directory.path, options), {
      name: 'sms-gateway',
      command: async () => ({ argv: await this.home.argv(), cwd: this.home.path }),
      stopTimeoutSeconds: STOP_SECONDS,
      ports: [SMS_PORTS.http, SMS_PORTS.smpp, SMS_PORTS.smppTls],
      probe: {
        ...COSTLY_RESTART,
        excusedBy: 'main',
        ask: askSocket({ host: '127.0.0.1', port: SMS_PORTS.http }, httpGet('/health')),
      },
      restartAfterUpdate: () => Promise.resolve({ remedy }),
    });
  }

  async load(): Promise<void> {
    await this.daemon.load();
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
    if (await this.daemon.isRunning()) await this.options.clock.sleep(DRAIN_MS);
  }

  /** Lets the gateway finish its messages, and stops it. The next reconciliation would start it again. */
  async stopGateway(): Promise<void> {
    if (this.ending === null && (await this.daemon.isRunning())) this.end();
    await this.ending;
  }

  programs(): Promise<RunningProgram[]> {
    return this.daemon.programs();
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
      this.options.effects?.expect(NOT_IN_FORCE, (timeout) => this.isInForce(timeout));
    }
    if (this.startedFrom !== present) {
      if (await this.daemon.isRunning()) {
        // An upgrade has replaced the program. The other gateways handle the traffic during the restart.
        steps.push('stop the previous version of the SMS gateway');
        this.end();
        return [pending()];
      }
      await directory.write(STARTED, present);
      this.startedFrom = present;
    }
    if (!(await this.daemon.isRunning())) await this.home.copyProgram();
    return this.daemon.run();
  }

  private async isInForce(timeout: AbortSignal): Promise<boolean> {
    const { text } = this;
    if (text === null) return true;
    return (await askGatewayForConfiguration(timeout)) === createHash('sha256').update(text).digest('hex');
  }

  /**
   * Stops the gateway and removes its files, if it was ever configured. `isLast` means that the node is leaving the
   * cluster.
   */
  private async leave(isLast: boolean, steps: string[]): Promise<readonly Failure[]> {
    if (this.text === null && this.startedFrom === null) return [];
    if (this.ending === null && (await this.daemon.isRunning())) {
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
    this.ending = this.daemon
      .stop()
      .then(() => undefined)
      .finally(() => (this.ending = null));
    this.options.effects?.expect(pending().message, () => this.ending === null);
  }
}

const pending = (): Failure => ({
  subject: 'SMS gateway',
  message: 'The SMS gateway is finishing its work before it stops.',
  isPending: true,
});

/** A value that changes when the program file is replaced. Null if the file does not exist. */
const markOf = (path: string): Promise<string | null> =>
  stat(path).then(
    ({ ino, mtimeMs, size }) => `${ino} ${mtimeMs} ${size}`,
    () => null,
  );
