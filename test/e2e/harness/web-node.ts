import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import type { DocumentSections, MachineReport, MachineState, ServedSite } from '#libs/contracts';
import { checkerSocketOf, renderFrontNginx, renderStoreNginx, storeNginxNameOf, type WebPlaces } from '#libs/sites';
import { renderCheckerProgram } from '../../../apps/node-agent/src/sites/htaccess/checker-program.js';
import { webOfSites } from '../../../apps/node-agent/src/sites/web-of-sites.js';
import { HandMachine } from './hand-machine.js';
import type { TestManager } from './manager.js';
import type { Stores } from './stores.js';

export interface WebPorts {
  readonly http: number;
  readonly https: number;
  readonly httpsOnIpv6?: number;
}

const REPORT_EVERY_MS = 3000;

async function replaceFile(path: string, text: string): Promise<void> {
  const draft = `${path}.${randomUUID()}`;
  await writeFile(draft, text);
  await rename(draft, path);
}

/** An app server on a loopback address, which gives the sites of its documents to a real nginx. It runs no PHP. */
export class WebNode {
  served: readonly ServedSite[] = [];
  /** Like a node that has not applied the thumbprint of the CA's account yet. */
  ignoresThumbprints = false;
  document: MachineState | null = null;
  private applying = Promise.resolve();
  /** The front nginx and that of each store, by name. */
  private readonly servers = new Map<string, { readonly process: ChildProcess; text: string }>();
  private reporter: NodeJS.Timeout | undefined;

  private constructor(
    readonly address: string,
    private readonly machine: HandMachine,
    private readonly places: WebPlaces,
  ) {}

  static async join(
    manager: TestManager,
    stores: Stores,
    name: string,
    address: string,
    ports: WebPorts,
    more: {
      readonly sections?: readonly string[];
      readonly addresses?: readonly string[];
      readonly reportsSites?: boolean;
      readonly report?: Partial<MachineReport>;
    } = {},
  ): Promise<WebNode> {
    const root = await mkdtemp(join(tmpdir(), 'dtest-web-'));
    await chmod(root, 0o755);
    for (const directory of ['log', 'tls', 'stores', 'pages']) await mkdir(join(root, directory));
    const http = [`${address}:${ports.http}`];
    const https = [
      `${address}:${ports.https}`,
      ...(ports.httpsOnIpv6 === undefined ? [] : [`[::]:${ports.httpsOnIpv6}`]),
    ];
    const machine = await HandMachine.join(manager, stores, name);
    const node = new WebNode(address, machine, { state: root, run: root, cache: root, www: root, http, https });
    const facts = {
      agentVersion: '0.4.0',
      sections: ['mounts', 'sites', 'challenges', 'sms', ...(more.sections ?? [])],
    };
    const addresses = [address, ...(more.addresses ?? [])].map((one) => ({ address: one, prefixLength: 8 }));
    await manager.query(
      `UPDATE machine SET facts = '${JSON.stringify(facts)}', addresses = '${JSON.stringify(addresses)}' WHERE name = '${name}'`,
    );
    const observed = addresses.map((one) => ({ ...one, device: 'eth0', mac: null, managed: false }));
    const redis = await machine.connect();
    await machine.work(async ({ commandId, type, payload }) => {
      if (type === 'machine-state.apply') await node.apply((payload as { state: MachineState }).state);
      await machine.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {});
    });
    const since = new Date().toISOString();
    const describeSites = () =>
      more.reportsSites === true
        ? { sites: node.served.map(({ id }) => ({ id, state: 'serving' as const, detail: '', since })) }
        : {};
    const report = (): Promise<void> =>
      machine.report(
        redis,
        machine.machineReport({
          ...facts,
          ...describeSites(),
          ...more.report,
          roles: ['app-server'],
          addresses: observed,
        }),
      );
    await report();
    node.reporter = setInterval(() => void report().catch(() => undefined), REPORT_EVERY_MS);
    return node;
  }

  /** Applies the newest document, or `document` if that is newer. A command can be delivered again, and late. */
  apply(document = this.document): Promise<void> {
    if ((document?.revision ?? 0) > (this.document?.revision ?? 0)) this.document = document;
    this.applying = this.applying.then(() => this.serve(this.document?.sections ?? {}));
    return this.applying;
  }

  private async serve(sections: DocumentSections): Promise<void> {
    const served = sections.sites?.served ?? [];
    const { state } = this.places;
    for (const { id, user, tls } of served) {
      await mkdir(join(state, user, 'html'), { recursive: true });
      await replaceFile(join(state, user, 'html', 'index.html'), user.repeat(1000));
      if (tls !== null) await replaceFile(join(state, 'tls', `${id}.pem`), `${tls.certificatePem}\n${tls.keyPem}`);
    }
    const known = served.map((site) => (this.ignoresThumbprints ? { ...site, acmeThumbprint: undefined } : site));
    const { sites } = webOfSites(known, {
      faults: new Map(),
      stateOfStore: () => 'working',
      phpProgramOf: () => null,
      usesMailRelay: false,
      mailHostName: sections.sites?.mailRelay?.ownHostName,
      apacheOf: () => null,
      hasCertificate: () => true,
    });
    for (const store of new Set(sites.map((site) => site.store))) {
      await this.startChecker(store);
      await this.startNginx(storeNginxNameOf(store), renderStoreNginx(store, sites, this.places));
    }
    const front = renderFrontNginx(sites, this.places, sections.challenges, sections.trustedProxies);
    await this.startNginx('nginx', front.text);
    this.served = served;
  }

  async leave(): Promise<void> {
    clearInterval(this.reporter);
    await this.machine.leave();
    await this.applying;
    for (const { process } of this.servers.values())
      if (process.exitCode === null && process.kill()) await once(process, 'exit');
    await rm(this.places.state, { recursive: true, force: true });
  }

  private async startChecker(store: string): Promise<void> {
    const socket = checkerSocketOf(this.places, store);
    if (this.servers.has(socket)) return;
    const [file, text] = [join(this.places.state, `${store}.cjs`), await renderCheckerProgram(store, this.places, [])];
    await replaceFile(file, text);
    this.servers.set(socket, { process: spawn(process.execPath, [file], { stdio: 'ignore' }), text });
    await vi.waitUntil(() => existsSync(socket), { timeout: 60_000 });
  }

  /** Reloads nginx if it is running. */
  private async startNginx(name: string, text: string): Promise<void> {
    const running = this.servers.get(name);
    if (running?.text === text) return;
    const { state } = this.places;
    const file = join(state, `${name}.conf`);
    await replaceFile(file, text.replace('worker_processes auto', 'worker_processes 1'));
    if (running !== undefined) {
      running.text = text;
      running.process.kill('SIGHUP');
      return;
    }
    this.servers.set(name, { process: spawn('/usr/sbin/nginx', ['-c', file], { stdio: 'ignore' }), text });
    // SIGHUP would end an nginx that has not finished starting.
    await vi.waitUntil(() => existsSync(join(state, `${name}.pid`)), { timeout: 60_000 });
  }
}
