import {
  type MachineReport,
  type MachineState,
  type ObservedUploadServer,
  TRANSFER_PROTOCOLS,
  type TransferProtocol,
  type UploadsSection,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { readFailedLogins, renderBlockList } from '#libs/uploads';
import type { Failure, MachinePart, PartResult } from '../../machine-state/part.js';
import type { RunningProgram } from '../../daemons/running-program.js';
import type { Log } from '../../shared/log.js';
import { LoginBrake } from '../../shared/login-brake.js';
import { oneLine } from '../../shared/one-line.js';
import { listLogins } from './logins.js';
import { makeDirectory, removeDirectory } from '../../shared/run-files.js';
import { warnAboutServers } from './server-warnings.js';
import { sharedPlaces, UploadServer, type UploadServerOptions } from './upload-server.js';

export interface UploadsPartOptions extends UploadServerOptions {
  /** The directory in which this node mounts the stores. */
  readonly stores: string;
  readonly log: Pick<Log, 'warn'>;
}

const LOGIN_LOG_BYTES = 1024 * 1024;

/**
 * Serves the upload accounts of the sites. A server that cannot run is reported, but is no failure of the document:
 * otherwise one customer's account on a node without ProFTPD would hold up the changes of all sites.
 */
export class UploadsPart implements MachinePart {
  readonly id = 'uploads';
  readonly name = 'upload servers';
  private readonly servers: readonly UploadServer[];
  private brake: LoginBrake | null = null;
  private observed: ObservedUploadServer[] = [];
  /** The document whose accounts have been written. */
  private written: MachineState['sections'];

  constructor(private readonly options: UploadsPartOptions) {
    this.servers = TRANSFER_PROTOCOLS.map((protocol) => new UploadServer(protocol, options));
  }

  async load(): Promise<void> {
    for (const server of this.servers) await server.load();
  }

  report(): Pick<MachineReport, 'uploadServers'> {
    return this.observed.length === 0 ? {} : { uploadServers: this.observed };
  }

  async programs(): Promise<RunningProgram[]> {
    return (await Promise.all(this.servers.map((server) => server.programs()))).flat();
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const { sections } = document ?? {};
    const steps: string[] = [];
    const failures: Failure[] = [];
    const observed: ObservedUploadServer[] = [];
    if (sections?.uploads !== undefined) await this.checkBrake();
    for (const server of this.servers) {
      const { protocol } = server;
      const title = protocol.toUpperCase();
      const keys = keysOf(sections?.uploads, protocol);
      try {
        if (keys === null) {
          if (await server.remove()) steps.push(`stop the ${title} server`);
          continue;
        }
        if (sections !== this.written) {
          const logins = listLogins(sections?.sites?.served ?? [], protocol, this.options.stores);
          if (await server.setLogins(logins)) steps.push(`update the ${title} accounts`);
        }
        const fault = await server.run(keys, sections?.nat?.sites ?? []);
        observed.push({ protocol, fault: fault === null ? null : oneLine(fault, 500) });
      } catch (error) {
        failures.push({ subject: `${title} server`, message: messageOf(error) });
        observed.push({ protocol, fault: oneLine(messageOf(error), 500) });
      }
    }
    if (sections?.uploads === undefined && steps.length > 0) {
      await removeDirectory(this.options.run);
      this.brake = null;
    }
    this.written = failures.length === 0 ? sections : undefined;
    this.observed = observed;
    const warnings = warnAboutServers(observed, this.options.stores);
    return { aim: `${document?.epoch ?? 0} ${document?.revision ?? 0}`, steps, failures, warnings };
  }

  private async checkBrake(): Promise<void> {
    const { run, clock, log } = this.options;
    if (this.brake === null) {
      await makeDirectory(run, 0o711);
      await makeDirectory(`${run}/private`, 0o700);
      // ProFTPD's mod_ban does not count guesses that each have their own connection, and every local user can write
      // to its shared memory.
      const server = {
        ...sharedPlaces(run),
        name: 'uploads',
        readFailedLogins,
        renderBlockList,
        maxLogBytes: LOGIN_LOG_BYTES,
      };
      this.brake = new LoginBrake(server, clock, log);
    }
    await this.brake.check();
  }
}

/** Returns null if the protocol is not in use. */
function keysOf(section: UploadsSection | undefined, protocol: TransferProtocol): readonly string[] | null {
  if (section === undefined) return null;
  if (protocol === 'sftp') return section.hostKeys.map(({ keyPem }) => keyPem);
  return section.ftps && [`${section.ftps.certificatePem}\n${section.ftps.keyPem}`];
}
