import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseAllDocuments, stringify } from 'yaml';
import { VERSION } from '#libs/config';
import { KNOWN_SECTIONS } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { run } from '../../../../apps/cli/src/run.js';
import { TestCluster } from '../../harness/cluster.js';
import { HandMachine } from '../../harness/hand-machine.js';
import { requireAccepted } from '../../harness/hosting-provider.js';
import { queueTls } from '../../harness/queue-tls.js';

export type Json = Record<string, unknown>;

export interface CliResult {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

const SAMPLE_FILES = ['../../../../scripts/lib/release/cluster.yaml', 'sample-additions.yaml'].map((file) =>
  fileURLToPath(new URL(file, import.meta.url)),
);

const QUORUM_IP = '198.51.100.1';
const SETTINGS = { DIRECTORATE_MANAGER_ADDRESSES: QUORUM_IP };

const NODES: readonly (readonly [name: string, host: number, roles: readonly MachineRole[]])[] = [
  ['director-1', 11, ['director']],
  ['director-2', 12, ['director']],
  ['web-1', 31, ['storage', 'app-server', 'dns', 'mail']],
  ['web-2', 32, ['storage', 'app-server', 'dns', 'mail']],
  ['sms-1', 41, ['sms', 'witness']],
  ['sms-2', 42, ['sms']],
  ['sms-3', 43, ['sms']],
  ['mail-1', 51, ['standby', 'witness']],
  ['spare-1', 52, ['standby', 'witness']],
  ['spare-2', 55, ['standby']],
];

export const parseDocuments = (text: string): Json[] =>
  parseAllDocuments(text).map((document) => document.toJS() as Json);

/** Reads the documents of each file. The firewall is switched off, because only real agents can confirm its changes. */
export async function readSampleDocuments(): Promise<Json[][]> {
  const texts = await Promise.all(SAMPLE_FILES.map((file) => readFile(file, 'utf8')));
  const withoutFirewall = (one: Json): Json =>
    one['kind'] === 'firewall' ? { ...one, spec: { enabled: false } } : one;
  return texts.map((text) => parseDocuments(text).map(withoutFirewall));
}

/** A real manager whose nodes confirm every command, with the CLI. It can hold an object of every kind. */
export class SampleCluster {
  readonly environment: Record<string, string> = { ANNA_PASSWORD: 'a password of hers alone' };

  private constructor(
    readonly cluster: TestCluster,
    readonly nodes: HandMachine[],
    private readonly directory: string,
  ) {}

  /** Starts a cluster that has nodes, and no configuration. */
  static async startEmpty(): Promise<SampleCluster> {
    const cluster = await TestCluster.start({ redisTls: queueTls, settings: SETTINGS });
    const nodes: HandMachine[] = [];
    for (const [name, host, roles] of NODES) nodes.push(await joinNode(cluster, name, host, roles));
    await requireAccepted(
      cluster.admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: QUORUM_IP } }),
    );
    return new SampleCluster(cluster, nodes, await mkdtemp(join(tmpdir(), 'dtest-rules-')));
  }

  static async start(): Promise<SampleCluster> {
    const sample = await SampleCluster.startEmpty();
    for (const documents of await readSampleDocuments()) {
      const { status, err } = await sample.apply(documents, '--yes');
      if (status === 0) continue;
      await sample.stop();
      throw new Error(`The sample objects were refused: ${err}`);
    }
    return sample;
  }

  async addNode(name: string, host: number, roles: readonly MachineRole[]): Promise<void> {
    this.nodes.push(await joinNode(this.cluster, name, host, roles));
  }

  findNodeId(name: string): string {
    return this.nodes.find((node) => node.name === name)!.id;
  }

  async cli(...args: string[]): Promise<CliResult> {
    let [out, err] = ['', ''];
    const { port } = this.cluster.manager.server.address() as AddressInfo;
    const status = await run(args, {
      environment: {
        DIRECTORATE_URL: `http://127.0.0.1:${port}`,
        DIRECTORATE_TOKEN: this.cluster.admin.token ?? '',
        DIRECTORATE_CLI_CONFIG: join(this.directory, 'cli.yaml'),
        ...this.environment,
      },
      streams: { out: (text) => void (out += text), err: (text) => void (err += text) },
      prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
      sleep: (ms) => sleep(ms),
    });
    return { status, out, err };
  }

  async export(...args: string[]): Promise<Json[]> {
    const { status, out, err } = await this.cli('export', ...args);
    if (status !== 0) throw new Error(`export: ${err}`);
    return parseDocuments(out);
  }

  apply(documents: readonly Json[], ...args: string[]): Promise<CliResult> {
    return this.applyText(documents.map((document) => stringify(document)).join('---\n'), ...args);
  }

  async applyText(text: string, ...args: string[]): Promise<CliResult> {
    const file = join(this.directory, 'documents.yaml');
    await writeFile(file, text);
    return this.cli('apply', '-f', file, ...args);
  }

  async stop(): Promise<void> {
    for (const node of this.nodes) await node.leave();
    await this.cluster.stop();
    await rm(this.directory, { recursive: true, force: true });
  }
}

async function joinNode(
  { manager, stores, database }: TestCluster,
  name: string,
  host: number,
  roles: readonly MachineRole[],
): Promise<HandMachine> {
  const node = await HandMachine.join(manager, stores, name, roles);
  const facts = { agentVersion: VERSION, sections: KNOWN_SECTIONS, hasEtcd: true, links: [] };
  const addresses = [
    { address: `198.51.100.${host}`, prefixLength: 24 },
    { address: `2001:db8::1:${host}`, prefixLength: 64 },
  ];
  await database.rows('UPDATE machine SET facts = $1, addresses = $2 WHERE id = $3', [
    JSON.stringify(facts),
    JSON.stringify(addresses),
    node.id,
  ]);
  const redis = await node.connect();
  await node.work(({ commandId, type }) =>
    node.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {}),
  );
  return node;
}
