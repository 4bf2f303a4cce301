import { keptAt, usedAt } from '#libs/storage';
import { ScenarioCluster } from '../../../test/scenarios/support/cluster.js';
import { KEEPER, NODE_A, NODE_B, type ScenarioMember, virtualIp } from '../../../test/scenarios/support/machines.js';
import { sleep } from '../../../lab/src/checks/expect.js';
import { asUser, SharedStorage } from '../../../test/scenarios/support/shared-storage.js';
import { type Bench, type BenchPlace, type Comparison } from '../bench.js';
import { DISK_FOLDER, HandMadeSites } from './hand-made.js';

/**
 * The pause between two measurements, so that background work left over from creating one site does not slow down the
 * next measurement.
 */
const REST_MS = 3000;
const LIMIT_SECONDS = 300;
/**
 * Many rounds are needed, because single rounds differ by a factor of two when five agents share an emulated machine.
 */
const ROUNDS = 9;
const PAGES = 500;
const TURNS = 9;
const FILES = 50;
const HTTP = 80;
/** A third node in the guest, whose kernel can mount a store. */
const NODE_D: ScenarioMember = { ...NODE_B, name: 'node-d', ipv4: '10.86.0.34', ipv6: 'fd86::34' };
const NODES = [NODE_A, NODE_B, NODE_D] as const;
const ADDRESS = virtualIp('ipv4', 71);

interface MadeSite {
  readonly object: { readonly id: string; readonly uid: number };
}

/** Compares sites on the shared store with sites that an admin creates by hand. */
class SiteTrial {
  private readonly uids = new Map<string, number>();

  private constructor(
    private readonly cluster: ScenarioCluster,
    private readonly storage: SharedStorage,
    private readonly byHand: HandMadeSites,
  ) {}

  static async prepare(cluster: ScenarioCluster): Promise<SiteTrial> {
    await cluster.enlist(NODE_D);
    const names = NODES.map(({ name }) => name);
    const storage = await SharedStorage.make(cluster, 'bench', names);
    await cluster.api.finish(await cluster.api.call('POST', '/addresses', { spec: { address: ADDRESS } }));
    const machines = names.map((name) => cluster.lab.machine(name));
    const places = { kept: keptAt(storage.name), mounted: usedAt(storage.name) };
    const byHand = new HandMadeSites(cluster.lab.machine(KEEPER.name), machines, places);
    await byHand.prepare();
    return new SiteTrial(cluster, storage, byHand);
  }

  /** Seconds until each node answers with the page of a new site. */
  async live(name: string, keepsFilesOpen = false): Promise<number> {
    const domain = `${name}.example`;
    return this.timed(domain, HTTP, async () => {
      const spec = { domains: [domain], store: this.storage.name, php: false, keepsFilesOpen, virtualIp: ADDRESS };
      const { status, body } = await this.cluster.api.call<MadeSite>('POST', '/sites', { name, spec });
      if (status !== 202) throw new Error(`make ${name}: ${status} ${JSON.stringify(body)}`);
      this.uids.set(name, body.object.uid);
      // Write the page on the NFS server, where the script for hand-made sites writes its page too.
      const html = `${keptAt(this.storage.name)}/${name}/html`;
      // Wait without running sleep(1), because starting ten programs a second would use a third of an emulated CPU.
      const write = `coproc { read; }; until [ -d ${html} ]; do read -t 0.1 -u $COPROC; done; echo hello > ${html}/index.html`;
      await this.cluster.lab
        .machine(KEEPER.name)
        .exec(['bash', '--norc', '-c', write], { timeoutMs: LIMIT_SECONDS * 1000 });
    });
  }

  async liveByHand(number: number): Promise<number> {
    const domain = `hand-${number}.example`;
    return this.timed(domain, this.byHand.port, () => this.byHand.make(number, domain));
  }

  /**
   * Measures the milliseconds to serve a page that was read before, once from the store and once from the node's own
   * disk.
   */
  async pages(name: 'plain' | 'open'): Promise<Pick<Comparison, 'ours' | 'peer'>> {
    const node = this.cluster.lab.machine(NODE_A.name);
    const fill = (folder: string): string => `for i in $(seq ${FILES}); do printf %8000s x > ${folder}/$i.html; done`;
    const uid = this.uids.get(name) ?? 0;
    const [code, text] = await asUser(node, uid, fill(`${usedAt(this.storage.name)}/${name}/html`));
    if (code !== 0) throw new Error(`pages of ${name}: ${text}`);
    await asUser(node, 0, fill(DISK_FOLDER));
    const [store, disk]: [number[], number[]] = [[], []];
    // Alternate in short turns, so that a busy moment of the host affects both measurements. The first turn only loads
    // the files into the cache.
    for (let turn = 0; turn <= TURNS; turn += 1) {
      store.push(await this.fetchAll(`${name}.example`, HTTP));
      disk.push(await this.fetchAll(`disk.${name}.example`, this.byHand.port));
    }
    return { ours: store.slice(1), peer: disk.slice(1) };
  }

  private async fetchAll(domain: string, port: number): Promise<number> {
    const url = `http://${NODE_A.ipv4}:${port}/[1-${FILES}].html?[1-${PAGES / FILES}]`;
    const retries = ['--retry', '20', '--retry-connrefused', '--retry-delay', '1'];
    const argv = ['curl', '-s', '-f', '--fail-early', ...retries, '-H', `Host: ${domain}`, '-o', '/dev/null', url];
    const began = performance.now();
    const { exitCode } = await this.cluster.client.exec(argv, { timeoutMs: LIMIT_SECONDS * 1000 });
    if (exitCode !== 0) throw new Error(`pages of ${domain}: curl ended with ${exitCode}`);
    return (performance.now() - began) / PAGES;
  }

  private async timed(domain: string, port: number, work: () => Promise<void>): Promise<number> {
    const ask = (address: string): string =>
      `until [ "$(curl -s -m 2 -H 'Host: ${domain}' http://${address}:${port}/)" = hello ]; do sleep 0.05; done`;
    const watch = `${NODES.map(({ ipv4 }) => ask(ipv4)).join('; ')}; echo live`;
    const watching = this.cluster.client.exec(['timeout', String(LIMIT_SECONDS), 'sh', '-c', watch], {
      timeoutMs: (LIMIT_SECONDS + 10) * 1000,
    });
    const began = performance.now();
    await work();
    const { stdout } = await watching;
    if (stdout.trim() !== 'live') throw new Error(`${domain} was not served by all nodes`);
    const seconds = (performance.now() - began) / 1000;
    await sleep(REST_MS);
    return seconds;
  }
}

async function measure({ projectDir, stateDir, say }: BenchPlace): Promise<readonly Comparison[]> {
  const machine = {
    name: NODE_D.name,
    placement: NODE_D.placement,
    addresses: [`${NODE_D.ipv4}/24`, `${NODE_D.ipv6}/64`],
  };
  const cluster = await ScenarioCluster.up({ projectDir, stateDir, say, machines: [machine] });
  try {
    const trial = await SiteTrial.prepare(cluster);
    // The first site starts the web servers.
    await trial.live('plain');
    await trial.live('open', true);
    const [ours, peer]: [number[], number[]] = [[], []];
    for (let round = 1; round <= ROUNDS; round += 1) {
      const [live, byHand] = [await trial.live(`live-${round}`), await trial.liveByHand(round)];
      ours.push(live);
      peer.push(byHand);
      say(`round ${round}: live after ${live.toFixed(2)} s, by hand ${byHand.toFixed(2)} s`);
    }
    const own = { unit: 'ms', peerName: "one nginx by hand on the node's own disk", maxRatio: 1.25 } as const;
    return [
      { name: 'site-live', unit: 's', ours, peer, peerName: 'the same steps in a shell script', maxRatio: 1.2 },
      { name: 'site-pages', ...(await trial.pages('plain')), ...own },
      { name: 'site-pages-open', ...(await trial.pages('open')), ...own },
    ];
  } finally {
    await cluster.down();
  }
}

export const sites: Bench = {
  name: 'sites',
  about: `a new site on ${NODES.length} nodes, beside a script that makes one; pages from the store, beside the node's own disk`,
  run: measure,
};
