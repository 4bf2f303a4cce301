import { join } from 'node:path';
import { DomainError } from '#libs/errors';
import { HEALTH_PATH, SITES_FOLDER } from '#libs/sites';
import type { ClusterApi } from '../cluster/api.js';
import { until } from '../cluster/until.js';
import type { Step } from '../cluster/step.js';
import type { Lab } from '../lab.js';
import { bindFolder, giveOwnFolders } from '../machines/own-folders.js';
import { mustRun } from '../programs/runner.js';
import { isServer, type Member, VIRTUAL_IP } from './topology.js';

const SITE = { name: 'demo', domain: 'demo.example' } as const;
const STORE = 'main';
const STORE_BYTES = 256 * 1024 ** 2;
const KEEPER = 'filer';
const WRITER = 'node-1';
const LIMIT_MS = 300_000;
/** Prints the name of the node that runs it, and the headline that all nodes read from one shared file. */
const PAGE = `<?php
header('Content-Type: text/plain; charset=utf-8');
foreach (net_get_interfaces() as $device)
  foreach ($device['unicast'] ?? [] as $own)
    if (preg_match('/^10\\.80\\.0\\.3(\\d)$/', $own['address'] ?? '', $found)) echo "node-$found[1]\\n";
@readfile(__DIR__ . '/headline.txt');
`;

interface Named {
  readonly id: string;
  readonly name: string;
}
interface Site extends Named {
  readonly uid: number;
}
/** The status of a site or of a store. Only a store has `mounts`. */
interface Status {
  readonly state: string;
  readonly reason: string;
  readonly mounts?: readonly { readonly state: string }[];
}

export interface SiteSetupOptions {
  readonly api: ClusterApi;
  readonly lab: Lab;
  readonly wanted: readonly Member[];
  readonly step: Step;
  readonly signal: AbortSignal;
  readonly balance: (checks: readonly object[]) => Promise<void>;
}

/** Runs the demo's service as a site: one file on shared storage, served by every node. */
export class SiteSetup {
  readonly domain = SITE.domain;

  constructor(private readonly options: SiteSetupOptions) {}

  /** Call this before the agents start, because agents from an earlier start apply their configuration immediately. */
  async prepare(machinesDir: string): Promise<void> {
    const { lab, wanted, step } = this.options;
    await step('Give each machine its own directories', async () => {
      await Promise.all(wanted.filter(isServer).map(({ name }) => giveOwnFolders(lab.machine(name))));
      // Keep the stores in a host directory, because the guest's own disk is empty again at its next boot.
      await bindFolder(lab.machine(KEEPER), join(machinesDir, KEEPER, 'stores'), '/var/lib/directorate/stores');
    });
  }

  async serve(): Promise<void> {
    const { api } = this.options;
    await this.options.step("Create a store for the sites' files", () => this.#makeStore());
    await this.#until(
      'Mount the store on every node',
      '/stores',
      STORE,
      ({ mounts = [] }) => mounts.length > 0 && mounts.every(({ state }) => state === 'mounted'),
    );
    // Create a round-robin service first. Otherwise the site would create a persistent service, which pins a visitor to
    // one node.
    await this.options.balance([{ kind: 'http', target: HEALTH_PATH, statuses: [{ from: 200, to: 200 }] }]);
    await this.options.step('Create a site', async () => {
      if ((await api.byName<Site>('/sites', SITE.name)) !== null) return;
      const spec = { domains: [SITE.domain], virtualIp: VIRTUAL_IP, php: true };
      await api.run('POST', '/sites', { body: { name: SITE.name, spec } });
    });
    await this.#until('Serve the site from every node', '/sites', SITE.name, ({ state }) => state === 'up');
    await this.options.step('Write index.php on one node', () => this.#write('index.php', PAGE));
  }

  async #makeStore(): Promise<void> {
    const { api } = this.options;
    if ((await api.byName<Named>('/stores', STORE)) !== null) return;
    const node = await api.byName<Named>('/nodes', KEEPER);
    const spec = { nodeId: node?.id, sizeBytes: STORE_BYTES };
    await api.run('POST', '/stores', { body: { name: STORE, spec }, limitMs: LIMIT_MS });
  }

  /** Returns a sentence that describes the result. */
  async writeHeadline(text: string): Promise<string> {
    return `Written to ${await this.#write('headline.txt', text)} on ${WRITER}.`;
  }

  /** Writes a file as the site's own user, and returns its path. */
  async #write(name: string, stdin: string): Promise<string> {
    const { api, lab } = this.options;
    const site = await api.byName<Site>('/sites', SITE.name);
    if (site === null)
      throw new DomainError('not-found', `There is no site ${SITE.name}. The next start creates it again.`);
    const path = `${SITES_FOLDER}/${SITE.name}/html/${name}`;
    const user = ['setpriv', '--reuid', String(site.uid), '--regid', String(site.uid), '--clear-groups'];
    await mustRun(lab.machine(WRITER), [...user, 'sh', '-c', 'cat > "$0"', path], { stdin, timeoutMs: LIMIT_MS });
    return path;
  }

  #until(title: string, path: string, name: string, isSo: (status: Status) => boolean): Promise<void> {
    const { api, step, signal } = this.options;
    const obstacle = async (): Promise<string | null> => {
      const object = await api.byName<Named & { readonly status: Status }>(path, name);
      if (object === null) return `There is no ${name}.`;
      return isSo(object.status) ? null : object.status.reason;
    };
    return step(title, (note) => until(obstacle, signal, note));
  }
}
