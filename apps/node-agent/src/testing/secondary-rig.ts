import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DnsSection } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { type BackgroundProcess, BackgroundProcesses } from '#libs/host';
import { systemClock } from '../shared/clock.js';
import { until } from '../shared/until.js';

const KEY = { keyName: 'transfer', secret: Buffer.from('a secret that the two sides share').toString('base64') };

/** A real Knot outside the cluster that copies one zone, on a loopback port. */
export class SecondaryRig {
  /** The settings with which the cluster notifies this secondary and lets it copy zones. */
  readonly transfers: NonNullable<DnsSection['transfers']>;
  private readonly processes = new BackgroundProcesses(null);
  private knot: BackgroundProcess | undefined;

  private constructor(
    private readonly directory: string,
    readonly port: number,
  ) {
    this.transfers = { secondaries: [{ address: '127.0.0.1', port }], ...KEY };
  }

  static async create(): Promise<SecondaryRig> {
    return new SecondaryRig(await mkdtemp(join(tmpdir(), 'directorate-dns-')), await freePort());
  }

  async start(domain: string, primaryPort: number): Promise<void> {
    const { directory, port } = this;
    const configuration = `server:\n  rundir: ${directory}\n  listen: 127.0.0.1@${port}\ndatabase:\n  storage: ${directory}
key:\n  - id: ${KEY.keyName}\n    algorithm: hmac-sha256\n    secret: ${KEY.secret}
remote:\n  - id: cluster\n    address: 127.0.0.1@${primaryPort}\n    key: ${KEY.keyName}
acl:\n  - id: cluster\n    key: ${KEY.keyName}\n    action: notify
zone:\n  - domain: ${domain}\n    storage: ${directory}\n    master: cluster\n    acl: cluster\n    retry-max-interval: 2\n`;
    await writeFile(join(directory, 'knot.conf'), configuration);
    this.knot = await this.processes.start({
      program: '/usr/sbin/knotd',
      args: ['--config', join(directory, 'knot.conf')],
      env: {},
      cwd: directory,
      logFile: join(directory, 'knot.log'),
      marker: directory,
      unit: null,
    });
  }

  async close(): Promise<void> {
    const { knot, processes } = this;
    if (knot !== undefined) {
      await processes.signal(knot, 'SIGKILL');
      await until(async () => !(await processes.isAlive(knot)), 60, systemClock);
    }
    await rm(this.directory, { recursive: true });
  }
}
