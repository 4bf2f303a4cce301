import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { MachineState } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { BackgroundProcesses, LinuxSites, SpawnRunner } from '#libs/host';
import { DnsPart } from '../dns/dns.part.js';
import { documentOf } from './machine-rig.js';
import { createSkippingClock } from './skipping-clock.js';
import { listWarnings } from './warnings.js';

type Report = ReturnType<DnsPart['report']>;

/** The exit status of dig(1) if the server does not answer. */
const NO_REPLY = 9;

/** A node's real name server on a loopback port. */
export class NameServerRig {
  readonly directory: string;
  part: DnsPart;
  readonly clock = createSkippingClock();
  private document = documentOf(0);
  private formerDocument = this.document;

  private constructor(
    readonly root: string,
    readonly port: number,
  ) {
    this.directory = join(root, 'knot');
    this.part = this.createPart();
  }

  static async create(): Promise<NameServerRig> {
    const root = await mkdtemp(join(tmpdir(), 'directorate-dns-'));
    await chmod(root, 0o755);
    const rig = new NameServerRig(root, await freePort());
    await rig.part.load();
    return rig;
  }

  async close(): Promise<void> {
    await this.part.reconcile(null);
    await rm(this.root, { recursive: true });
  }

  async restartAgent(): Promise<void> {
    this.part = this.createPart();
    await this.part.load();
  }

  apply(document: Pick<MachineState, 'sections' | 'listHashes'>): Promise<Report> {
    this.formerDocument = this.document;
    this.document = documentOf(this.document.revision + 1, document);
    return this.reconcile();
  }

  /** Runs the part again with the same document, as the agent does every few seconds. */
  async reconcile(): Promise<Report> {
    await this.part.reconcile(this.document);
    return this.part.report();
  }

  /** The warnings that the operation of the last `apply` gets. */
  listWarnings(): Promise<string[]> {
    return listWarnings(this.part, this.document, this.formerDocument);
  }

  async findPid(): Promise<number> {
    const [knot] = await this.part.programs();
    if (knot === undefined) throw new Error('Knot is not running');
    return knot.pid;
  }

  /** Returns what dig(1) prints, also if it fails. */
  async dig(...args: string[]): Promise<string> {
    const command = { program: 'dig', args: ['@127.0.0.1', '-p', String(this.port), '+short', ...args] };
    const { stdout } = await new SpawnRunner().run({ ...command, expectedExitCodes: [0, NO_REPLY], timeoutMs: 60_000 });
    return stdout.trim();
  }

  private createPart(): DnsPart {
    const runner = new SpawnRunner();
    return new DnsPart({
      state: join(this.root, 'state'),
      directory: this.directory,
      addresses: ['127.0.0.1'],
      port: this.port,
      host: new LinuxSites(runner),
      runner,
      processes: new BackgroundProcesses(null),
      clock: this.clock,
      random: () => 0,
      bootId: 'boot',
      onChange: () => undefined,
    });
  }
}
