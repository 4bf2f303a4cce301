import type { Schemas } from '#libs/api-client';
import type { MachineSpec } from '../../../../lab/src/index.js';
import { heartbeatAddress, RoleCluster } from '../../redundancy/role-cluster.js';
import type { ClusterPlace } from '../../support/cluster.js';
import { member, type ScenarioMember } from '../../support/machines.js';
import { eventually, expect, waitUnless } from '../../../../lab/src/checks/expect.js';
import { DISK, filerDisk, MIB } from './filer-disk.js';
import { LineWriter } from './line-writer.js';

const FILER_SETTINGS = {
  DIRECTORATE_AGENT_DIR: `${DISK}/agent`,
  NODE_OPTIONS: `--import=${new URL('../../programs/slow-rhythm.js', import.meta.url).href}`,
};
const isFiler = ({ roles }: ScenarioMember): boolean => roles.includes('storage');

/**
 * A member with as few addresses as possible, because agents probe each one repeatedly, which is slow under emulation.
 */
function leanMember(...of: Parameters<typeof member>): ScenarioMember {
  const one = member(...of);
  const addresses = isFiler(one) ? [one.ipv4, heartbeatAddress(one)] : [one.ipv4];
  return {
    ...one,
    settings: { DIRECTORATE_AGENT_ADDRESSES: addresses.join(), ...(isFiler(one) ? FILER_SETTINGS : {}) },
  };
}

export const FIRST = leanMember('filer-1', 51, 'storage', 'own-guest');
export const SECOND = leanMember('filer-2', 52, 'storage', 'own-guest');
/** The node that mounts the store. It runs in its own guest, because few hosts have an NFS client. */
export const USER = leanMember('node', 31, 'app-server', 'own-guest');
/** There are three witnesses, so that no emulated machine has to run etcd. */
const WITNESSES = [1, 2, 3].map((n) => leanMember(`witness-${n}`, 60 + n, 'witness', 'host'));
export const ADDRESS = '10.86.0.200';
const VIRTUAL_IP = '10.86.0.201';
const TOLERANCE_SECONDS = Number(process.env['DIRECTORATE_OUTAGE_TOLERANCE'] ?? 20);
const PATIENCE_MS = 120_000;

/** Two storage nodes whose disks survive a power cut, a store on the first, and a node that has mounted it. */
export class StoreCluster {
  private path = '';
  private writers = 0;

  private constructor(
    readonly roles: RoleCluster,
    private readonly user: ScenarioMember,
  ) {}

  /** `user` is the node that mounts the store. */
  static async up(place: ClusterPlace, user = USER): Promise<StoreCluster> {
    const members = [...new Set([FIRST, SECOND, user]), ...WITNESSES];
    const shape = ({ name }: MachineSpec): Partial<MachineSpec> => {
      const one = members.find((other) => other.name === name);
      if (one === undefined) return {};
      return {
        placement: one.placement,
        addresses: [`${one.ipv4}/24`],
        ...(isFiler(one) ? { disk: filerDisk(place.stateDir, name) } : { extraNics: [] }),
      };
    };
    return new StoreCluster(await RoleCluster.up(place, { name: 'ddrbd', members, shape }), user);
  }

  async makeStore(sizeBytes = 64 * MIB): Promise<void> {
    const { roles } = this;
    const answer = await roles.api.change('PATCH', '/redundancy', {
      spec: { outageToleranceSeconds: TOLERANCE_SECONDS },
    });
    expect(answer.status < 300, `the outage tolerance: ${JSON.stringify(answer.body)}`);
    await this.create('/addresses', { spec: { address: VIRTUAL_IP } });
    const { id } = await this.create('/stores', {
      name: 'main',
      spec: { nodeId: roles.nodeId(FIRST), sizeBytes },
    });
    this.path = `/stores/${id}`;
  }

  /** Returns the site's user once the node sees the site's directory, with the quota as its size. */
  async addSite(name: string): Promise<number> {
    const spec = { domains: [`${name}.example`], php: false, quotaBytes: 2 * MIB, virtualIp: VIRTUAL_IP };
    const { uid } = await this.create<Schemas['SiteView']>('/sites', { name, spec });
    await this.untilSaid(this.user, `df -k --output=size /srv/stores/main/${name}`, /\s2048\n/);
    return uid;
  }

  async write(site: string, uid: number, mode: 'locked' | 'unlocked', node = this.user): Promise<LineWriter> {
    this.writers += 1;
    const writer = new LineWriter(this.roles.machine(node), uid, `/srv/stores/main/${site}/lines-${this.writers}`);
    await writer.start(mode);
    return writer;
  }

  async untilUsesNfs(node: ScenarioMember): Promise<void> {
    await this.untilSaid(node, 'cat /proc/mounts', /\/srv\/stores\/main nfs4/);
  }

  /** Writes a new page on a node, and fetches it from that node's web server. */
  async untilPageIsServed(site: string, uid: number, node: ScenarioMember): Promise<void> {
    const name = `page-${Date.now()}`;
    await this.roles.run(
      node,
      'setpriv',
      `--reuid=${uid}`,
      'sh',
      '-c',
      `echo served > /srv/stores/main/${site}/html/${name}.txt`,
    );
    await this.untilSaid(node, `curl -sm 20 -H 'Host: ${site}.example' http://${node.ipv4}/${name}.txt`, /^served/);
  }

  async change(spec: Schemas['StoreSpecPatch']): Promise<void> {
    const { status, body } = await this.roles.api.change('PATCH', this.path, { spec });
    expect(status < 300, `change the store: ${JSON.stringify(body)}`);
  }

  async replicate(): Promise<void> {
    await this.change({
      replica: { nodeId: this.roles.nodeId(SECOND), address: ADDRESS, linkAddress: heartbeatAddress(SECOND) },
    });
    await this.untilReplicated();
  }

  async untilReplicated(): Promise<void> {
    await this.untilAt(FIRST, 'in-sync');
    await this.untilMounted(ADDRESS);
  }

  async unreplicate(holder: ScenarioMember): Promise<void> {
    await this.change({ replica: null });
    await this.untilUnreplicated(holder, [FIRST, SECOND]);
  }

  async untilUnreplicated(holder: ScenarioMember, running: readonly ScenarioMember[]): Promise<void> {
    await this.until(
      `the store to be on ${holder.name} alone`,
      ({ spec, status }) => status.replica === null && spec.nodeId === this.roles.nodeId(holder),
    );
    await this.untilMounted(holder.ipv4);
    for (const one of running)
      await this.untilSaid(one, 'cat /proc/drbd; losetup -a; nft list tables', /^(?!.*(cs:|\.drbd|_gate))/s);
  }

  async handOver(to: ScenarioMember): Promise<void> {
    const { api } = this.roles;
    await this.untilReadyForRole(to);
    await api.finish(await api.call('POST', `${await this.rolePath()}/handover`, { nodeId: this.roles.nodeId(to) }));
  }

  async untilReadyForRole(to: ScenarioMember): Promise<void> {
    const { api } = this.roles;
    const [path, nodeId] = [await this.rolePath(), this.roles.nodeId(to)];
    // A copy that is in sync is not enough: the node must also reach the voters.
    await eventually(`${to.name} to be ready for the role`, PATIENCE_MS, async () => {
      const { candidates } = await api.get<Schemas['WriterRoleView']>(path);
      return candidates.some((candidate) => candidate.nodeId === nodeId && candidate.isReady);
    });
  }

  async powerOn(one: ScenarioMember): Promise<void> {
    await this.roles.lab.powerOn(one.name);
    await this.roles.agent(one).start();
  }

  async untilAt(holder: ScenarioMember, state: Schemas['StoreReplicaState']): Promise<void> {
    await this.until(`the store to be ${state} on ${holder.name}`, ({ status }) => {
      return (
        status.state === 'ready' &&
        status.replica?.state === state &&
        status.replica.holderNodeId === this.roles.nodeId(holder)
      );
    });
  }

  async until(what: string, matches: (store: Schemas['StoreView']) => boolean): Promise<Schemas['StoreView']> {
    let last = '';
    const look = async (): Promise<Schemas['StoreView']> => {
      const store = await this.roles.api.get<Schemas['StoreView']>(this.path);
      const { replica } = store.status;
      const line =
        replica === null
          ? ''
          : `      ${replica.state} ${replica.syncPercent ?? ''}: ${replica.reason.replace(/ for \d.*/, '')}`;
      if (line !== last && line !== '') this.roles.place.say(line);
      last = line;
      waitUnless(matches(store), JSON.stringify(store.status));
      return store;
    };
    return (await eventually(what, PATIENCE_MS, look, 1000)).value;
  }

  async untilSaid(one: ScenarioMember, script: string, wanted: RegExp): Promise<void> {
    const look = async (): Promise<true> => {
      const said = await this.roles.run(one, 'sh', '-c', script);
      waitUnless(wanted.test(said), said);
      return true;
    };
    await eventually(`${script} on ${one.name} to say ${String(wanted)}`, PATIENCE_MS, look, 2000);
  }

  async traces(): Promise<string> {
    const script =
      'hostname; cat /proc/drbd; grep stores /proc/mounts; ss -tan | grep :2049; ps -eo stat,wchan,args | grep ^D; dmesg | grep -iE "drbd|nfs|ext4" | tail -40';
    const said = [...new Set([FIRST, SECOND, this.user])].map((one) =>
      this.roles.run(one, 'sh', '-c', script).catch(String),
    );
    return [...(await Promise.all(said)), await this.roles.traces()].join('\n');
  }

  private untilMounted(server: string): Promise<void> {
    return this.untilSaid(this.user, 'grep /srv/stores /proc/mounts', new RegExp(`^${server}:/main `));
  }

  private async rolePath(): Promise<string> {
    const { status } = await this.roles.api.get<Schemas['StoreView']>(this.path);
    return `/writer-roles/${status.replica?.roleId ?? ''}`;
  }

  async create<T = { id: string }>(path: string, object: object): Promise<T> {
    const { status, body } = await this.roles.api.call<{ object: T }>('POST', path, object);
    expect(status < 300, `POST ${path}: ${JSON.stringify(body)}`);
    return body.object;
  }
}
