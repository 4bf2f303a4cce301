import { renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { inlineEmbeddedFiles } from '#libs/host';
import type { DocumentSections, KeptStore } from '#libs/contracts';
import { Lab, type LabProcess, mustRun } from '../../../../lab/src/index.js';
import type { Orders, Round } from '../../programs/store-holder.js';
import type { ClusterPlace } from '../../support/cluster.js';
import { eventually, waitUnless } from '../../../../lab/src/checks/expect.js';
import { filerDisk, MIB } from './filer-disk.js';

const FILERS = ['a', 'b'] as const;
type Filer = (typeof FILERS)[number];
const LINK = { a: 'fd87::1', b: 'fd87::2' };
/** The store's floating address. Both machines have this address, and no client connects to it. */
const ADDRESS = '127.0.0.1';
const [STORE_ID, REPLICA_ID] = ['01K0C0NTRACT0F8T0RAGE00000', '01K0C0NTRACT0F8T0RAGE00001'];

interface Wish {
  readonly holderId: Filer | null;
  readonly phase: 'founding' | 'running' | 'ending' | 'ended';
  readonly sizeBytes: number;
}

/**
 * Builds a storage node's document for one phase. In the last phase, both nodes are ordered to serve the store, as a
 * manager restored from an old backup might do. Only the copy on `a` is marked as the one that continues as the store.
 */
function sectionsOf(filer: Filer, { phase, sizeBytes }: Wish): DocumentSections {
  const store: KeptStore = {
    id: STORE_ID,
    name: 'main',
    fsid: 1,
    backing: { kind: 'image', sizeBytes },
    clients: [],
    folders: [],
  };
  if (phase === 'ended') return { stores: [filer === 'a' ? { ...store, heirOf: REPLICA_ID } : store] };
  const other = filer === 'a' ? 'b' : 'a';
  return {
    stores: [{ ...store, floatingAddress: ADDRESS }],
    storeReplica: {
      id: REPLICA_ID,
      storeId: STORE_ID,
      address: LINK[filer],
      partner: { machineId: other, name: other, address: LINK[other] },
      isFounder: phase === 'founding' && filer === 'a',
      isEnding: phase === 'ending',
    },
  };
}

/**
 * Two guests that run the agent's storage code on real DRBD. The scenario grants leases, even where no arbiter would.
 */
export class FilerPair {
  readonly programs = new Map<Filer, LabProcess>();
  private readonly rounds = new Map<Filer, Round>();
  private wish: Wish = { holderId: null, phase: 'founding', sizeBytes: 64 * MIB };
  private revision = 0;

  private constructor(
    readonly lab: Lab,
    private readonly shared: string,
  ) {}

  static async up({ projectDir, stateDir, say }: ClusterPlace): Promise<FilerPair> {
    const outfile = join(projectDir, 'dist/test/store-holder.mjs');
    const entryPoints = [join(projectDir, 'dist/test/scenarios/programs/store-holder.js')];
    const banner = { js: "const require = (await import('node:module')).createRequire(import.meta.url);" };
    await build({
      entryPoints,
      outfile,
      banner,
      bundle: true,
      platform: 'node',
      format: 'esm',
      external: ['koffi'],
      plugins: [inlineEmbeddedFiles],
    });
    const lab = await Lab.up({
      name: 'dfence',
      stateDir: join(stateDir, 'dfence'),
      kernelDir: join(stateDir, '..', 'kernel'),
      machines: FILERS.map((name) => ({
        name,
        placement: 'own-guest',
        addresses: [`${LINK[name]}/64`],
        disk: filerDisk(stateDir, name),
      })),
    });
    const pair = new FilerPair(lab, join(stateDir, 'dfence', 'machines'));
    writeFileSync(join(pair.shared, 'record'), '');
    pair.order({});
    for (const filer of FILERS) {
      const onLine = (line: string, stream: string): void => {
        if (stream === 'stdout') pair.rounds.set(filer, JSON.parse(line) as Round);
        else if (line !== '') say(`      ${filer}: ${line}`);
      };
      pair.programs.set(
        filer,
        await lab.machine(filer).spawn([process.execPath, outfile, pair.shared, filer], { onLine }),
      );
    }
    return pair;
  }

  order(change: Partial<Wish>): void {
    this.wish = { ...this.wish, ...change };
    this.revision += 1;
    const sections = Object.fromEntries(FILERS.map((filer) => [filer, sectionsOf(filer, this.wish)]));
    const orders: Orders = { revision: this.revision, holderId: this.wish.holderId, sections };
    writeFileSync(join(this.shared, 'orders.new'), JSON.stringify(orders));
    renameSync(join(this.shared, 'orders.new'), join(this.shared, 'orders'));
  }

  async until(filer: Filer, what: string, matches: (round: Round) => boolean | undefined): Promise<void> {
    this.rounds.delete(filer);
    await eventually(`${filer} ${what}`, 90_000, () => {
      const round = this.rounds.get(filer);
      waitUnless(round?.revision === this.revision && matches(round) === true, JSON.stringify([...this.rounds]));
      return Promise.resolve(true);
    });
  }

  run(filer: Filer, script: string): Promise<string> {
    return mustRun(this.lab.machine(filer), ['sh', '-ec', script], { timeoutMs: 60_000 });
  }

  async traces(): Promise<string> {
    return (
      await Promise.all(FILERS.map((one) => this.run(one, 'dmesg | tail -40; cat /proc/drbd').catch(String)))
    ).join('\n');
  }
}
