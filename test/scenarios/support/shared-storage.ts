import { giveOwnFolders } from '../../../lab/src/machines/own-folders.js';
import type { LabMachine } from '../../../lab/src/types.js';
import type { ScenarioCluster } from './cluster.js';
import { KEEPER, NODE_A, NODE_B, NODES, type ScenarioMember, virtualIp } from './machines.js';
import { eventually, expect, PATIENCE_MS } from '../../../lab/src/checks/expect.js';

const MEBIBYTE = 1024 ** 2;
/** The nodes whose kernel mounts stores. */
const USERS = [NODE_A.name, NODE_B.name];
export const SITES_ADDRESS = virtualIp('ipv4', 78);
export const QUOTA_BYTES = 2 * MEBIBYTE;
/** Rules for nftables on the NFS server. */
export const SILENCE_STORE_FOR_NODE_A = `table inet scenario { chain silent { type filter hook input priority -10;
  ip saddr ${NODE_A.ipv4} tcp dport 2049 drop; ip6 saddr ${NODE_A.ipv6} tcp dport 2049 drop; }; }`;

export interface StoreStatus {
  readonly state: string;
  readonly reason: string;
  readonly mounts: readonly {
    readonly name: string;
    readonly state: string;
    readonly reason: string;
    readonly since: string;
  }[];
}
export interface MadeSite {
  readonly id: string;
  readonly name: string;
  readonly uid: number;
}

/** Gives each node private directories, so that sites and their users are not written to a disk that machines share. */
const separate = async ({ lab }: ScenarioCluster): Promise<void> => {
  for (const { name } of NODES) await giveOwnFolders(lab.machine(name));
};

/** The settings that an admin enters for an external NFS server. */
export interface Filer {
  readonly servers: readonly string[];
  readonly path: string;
}

/** A store on a storage node or an external NFS server, mounted on the named nodes as an admin would request it. */
export class SharedStorage {
  private constructor(
    private readonly cluster: ScenarioCluster,
    readonly name: string,
    readonly id: string,
  ) {}

  private static readonly common = new WeakMap<ScenarioCluster, Promise<SharedStorage>>();

  /** The store that scenarios share, because creating one takes half a minute under emulation. */
  static ofKeeper(cluster: ScenarioCluster): Promise<SharedStorage> {
    const made = SharedStorage.common.get(cluster) ?? SharedStorage.make(cluster, 'common', USERS);
    SharedStorage.common.set(cluster, made);
    return made;
  }

  static async make(
    cluster: ScenarioCluster,
    name: string,
    users: readonly string[],
    filer?: Filer,
    keeper: ScenarioMember = KEEPER,
  ): Promise<SharedStorage> {
    await separate(cluster);
    if (filer === undefined) await cluster.enlist(keeper);
    const spec =
      filer === undefined
        ? { nodeId: cluster.nodeId(keeper), sizeBytes: 256 * MEBIBYTE }
        : { kind: 'external', ...filer };
    const { status, body } = await cluster.api.call<{ object: { id: string } }>('POST', '/stores', { name, spec });
    expect(status === 202, `make a store: ${status} ${JSON.stringify(body)}`);
    const storage = new SharedStorage(cluster, name, body.object.id);
    await storage.until('all to have mounted it', PATIENCE_MS, ({ state, mounts }) => {
      return state === 'ready' && users.every((user) => stateOn({ mounts }, user) === 'mounted');
    });
    return storage;
  }

  get path(): string {
    return `/srv/stores/${this.name}`;
  }

  async status(): Promise<StoreStatus> {
    return (await this.cluster.api.get<{ status: StoreStatus }>(`/stores/${this.id}`)).status;
  }

  async until(what: string, limitMs: number, matches: (status: StoreStatus) => boolean): Promise<StoreStatus> {
    let last: StoreStatus | undefined;
    const { value } = await eventually(what, limitMs, async () => {
      last = await this.status();
      if (!matches(last)) throw new Error(JSON.stringify(last));
      return last;
    });
    return value;
  }

  /** Creates `count` sites on this store in one request. */
  async addSites(count: number): Promise<MadeSite[]> {
    await this.cluster.api.finish(
      await this.cluster.api.call('POST', '/addresses', { spec: { address: SITES_ADDRESS } }),
    );
    const sites = Array.from({ length: count }, (_, index) => ({
      name: `${this.name}-${index + 1}`,
      spec: {
        domains: [`site-${index + 1}.${this.name}.example`],
        store: this.name,
        php: false,
        quotaBytes: QUOTA_BYTES,
        quotaFiles: 1000,
        virtualIp: SITES_ADDRESS,
      },
    }));
    const { status, body } = await this.cluster.api.call<{ items: { id: string }[] }>('POST', '/sites/bulk', { sites });
    expect(status === 202, `make sites: ${status} ${JSON.stringify(body)}`);
    const ends = [body.items[0], body.items.at(-1)].flatMap((one) => (one === undefined ? [] : [one.id]));
    return Promise.all(ends.map((id) => this.cluster.api.get<MadeSite>(`/sites/${id}`)));
  }
}

export const stateOn = ({ mounts }: Pick<StoreStatus, 'mounts'>, node: string): string | undefined =>
  mounts.find(({ name }) => name === node)?.state;

/**
 * Runs a shell command as a site's user, who needs no account on this machine. Returns the exit status and all output.
 */
export async function asUser(machine: LabMachine, uid: number, line: string): Promise<[number, string]> {
  const user = ['setpriv', '--reuid', String(uid), '--regid', String(uid), '--clear-groups'];
  const { exitCode, stdout, stderr } = await machine.exec([...user, 'sh', '-c', line], { timeoutMs: PATIENCE_MS });
  return [exitCode, `${stdout}${stderr}`.trim()];
}
