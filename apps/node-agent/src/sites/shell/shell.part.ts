import type { MachineState, ObservedUploadServer } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { UploadLogin } from '#libs/uploads';
import type { RunningProgram } from '../../daemons/running-program.js';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import { oneLine } from '../../shared/one-line.js';
import { listLogins } from '../uploads/logins.js';
import { warnAboutServers } from '../uploads/server-warnings.js';
import { ShellFiles } from './shell-files.js';
import { ShellServer, type ShellServerOptions } from './shell-server.js';
import { endSessions, isRevoked, type ShellSession } from './shell-sessions.js';

export interface ShellPartOptions extends ShellServerOptions {
  /** The directory in which this node mounts the stores. */
  readonly stores: string;
  /** Says why this node cannot sandbox. Null if it can, and undefined until the agent has tried. */
  readonly findSandboxObstacle: () => string | null | undefined;
}

/** Offers the shells of sites by SSH (ADR 0058). As with SFTP, a server that cannot run is no failure of the document. */
export class ShellPart implements MachinePart {
  readonly id = 'shell';
  readonly name = 'shells of sites';
  private readonly server: ShellServer;
  private readonly files: ShellFiles;
  private observed: ObservedUploadServer[] = [];
  private logins: ReadonlyMap<string, UploadLogin> = new Map();
  /** The document whose logins have been written while OpenSSH, and so its user, was installed. */
  private written: MachineState['sections'];

  constructor(private readonly options: ShellPartOptions) {
    this.server = new ShellServer(options);
    this.files = new ShellFiles(options);
  }

  load(): Promise<void> {
    return this.server.load();
  }

  observe(): readonly ObservedUploadServer[] {
    return this.observed;
  }

  programs(): Promise<RunningProgram[]> {
    return this.server.programs();
  }

  async endSessions(isDoomed: (session: ShellSession) => boolean): Promise<void> {
    if (this.server.isSetUp) await endSessions(`${this.options.run}/sessions`, isDoomed);
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const aim = `${document?.epoch ?? 0} ${document?.revision ?? 0}`;
    const steps: string[] = [];
    try {
      await this.apply(document?.sections, steps);
      return { aim, steps, failures: [], warnings: warnAboutServers(this.observed, this.options.stores) };
    } catch (error) {
      this.setFault(messageOf(error));
      return { aim, steps, failures: [{ subject: 'SSH server', message: messageOf(error) }] };
    }
  }

  private async apply(sections: MachineState['sections'], steps: string[]): Promise<void> {
    const obstacle = this.options.findSandboxObstacle();
    if (sections?.uploads?.hasShell !== true || typeof obstacle === 'string') {
      if (await this.remove()) steps.push('stop the SSH server');
      if (sections?.uploads?.hasShell === true) this.setFault(`The node cannot sandbox: ${obstacle ?? ''}`);
      return;
    }
    try {
      if (await this.writeLogins(sections)) steps.push('update the SSH accounts');
    } finally {
      await this.endSessions((session) => isRevoked(session, this.logins));
    }
    // A server from before the agent's restart keeps running meanwhile.
    if (obstacle === undefined) return;
    this.setFault(await this.server.run(sections.uploads.hostKeys.map(({ keyPem }) => keyPem)));
  }

  private async writeLogins(sections: NonNullable<MachineState['sections']>): Promise<boolean> {
    if (sections === this.written) return false;
    const logins = listLogins(sections.sites?.served ?? [], 'ssh', this.options.stores);
    this.logins = new Map(logins.map((one) => [one.login, one]));
    const { isInstalled } = this.server;
    const hasChanged = await this.files.write(logins);
    this.written = isInstalled ? sections : undefined;
    return hasChanged;
  }

  private async remove(): Promise<boolean> {
    this.observed = [];
    this.written = undefined;
    if (!this.server.isSetUp && this.logins.size === 0) return false;
    // Without keys, a connection that is still logging in cannot become a session that nobody ends.
    await this.files.write([]);
    await this.endSessions(() => true);
    await this.server.stop();
    await this.files.remove();
    this.logins = new Map();
    return true;
  }

  private setFault(fault: string | null): void {
    this.observed = [{ protocol: 'ssh', fault: fault === null ? null : oneLine(fault, 500) }];
  }
}
