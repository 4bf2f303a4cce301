import { chmod, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { PAIR_DATABASE_PORT } from '#libs/contracts';
import type { ClusterApi } from '../../../../lab/src/cluster/api.js';
import { ManagerStack, pairSettings } from '../../../../lab/src/cluster/manager-stack.js';
import { RoleCluster } from '../role-cluster.js';
import { connectTo } from '../../support/api.js';
import type { ClusterPlace } from '../../support/cluster.js';
import { CLIENT, MANAGER, type ScenarioMember } from '../../support/machines.js';
import { eventually, waitUnless } from '../../../../lab/src/checks/expect.js';

export const PAIR_IP = '10.86.0.15';
export const LIMIT_MS = 300_000;
/**
 * The outage tolerance is long, because both managers start while a lease is running, and may have to share one CPU.
 */
export const TOLERANCE_SECONDS = 12;

/** A machine with a manager. */
export interface Side {
  readonly member: ScenarioMember;
  readonly stack: ManagerStack;
  /** The API of this machine's own manager, whether or not that manager is active. */
  readonly api: ClusterApi;
}

const memberIn = (dir: string, name: string, host: number, role: 'standby' | 'witness'): ScenarioMember => ({
  name,
  ipv4: `10.86.0.${host}`,
  ipv6: `fd86::${host}`,
  roles: [role],
  placement: 'host',
  settings: pairSettings(dir, name),
});

/**
 * Two machines that were each set up as a manager, and a witness. All three are members of the first manager's cluster.
 */
export class PairCluster {
  #token = '';

  private constructor(
    readonly roles: RoleCluster,
    readonly sides: readonly [Side, Side],
    readonly witness: ScenarioMember,
    private readonly dir: string,
  ) {}

  static async up(place: ClusterPlace, { name = 'pair', hasWitness = true } = {}): Promise<PairCluster> {
    // Use a directory outside the checkout, which the user postgres may not be able to reach.
    const dir = await mkdtemp('/var/tmp/directorate-pair-');
    await chmod(dir, 0o755);
    const [first, second] = [memberIn(dir, MANAGER.name, 10, 'standby'), memberIn(dir, 'second', 12, 'standby')];
    const witness = memberIn(dir, 'witness', 13, 'witness');
    const roles = await RoleCluster.up(place, {
      name,
      members: [first, second, witness],
      latecomers: hasWitness ? [] : [witness],
    });
    const stack = await ManagerStack.create({
      projectDir: place.projectDir,
      dir: join(roles.place.stateDir, 'cluster', 'second'),
      prefix: roles.machine(second).argvInside([]),
      addresses: [second.ipv4],
      isDurable: false,
    });
    const sides = [
      { member: first, stack: roles.stack, api: roles.api },
      { member: second, stack, api: connectTo(stack) },
    ] as const;
    const cluster = new PairCluster(roles, sides, witness, dir);
    await cluster.#prepare().catch(async (error: unknown) => {
      await cluster.down();
      throw error;
    });
    return cluster;
  }

  /** Runs a `directorate` command on the client's machine, and returns its output. */
  cli(address: string, ...words: string[]): Promise<string> {
    return this.roles.run(CLIENT, ...this.roles.cliArgv(address, this.#token), ...words);
  }

  /** Sends a request like a browser on the client machine that trusts the cluster's CA and keeps cookies. */
  browse(path: string, ...more: string[]): Promise<string> {
    const jar = join(this.dir, 'cookies');
    return this.roles.run(
      CLIENT,
      'curl',
      '-sS',
      '--fail-with-body',
      '--noproxy',
      '*',
      '--connect-timeout',
      '2',
      '-m',
      '20',
      '-b',
      jar,
      '-c',
      jar,
      '--cacert',
      this.roles.stack.caFile,
      '--connect-to',
      `::${PAIR_IP}:`,
      `https://localhost:${MANAGER.apiPort}/api/v1${path}`,
      ...more,
    );
  }

  sql({ member }: Side, statement: string): Promise<string> {
    const place = ['-h', join(this.dir, member.name, 'postgres/run'), '-p', String(PAIR_DATABASE_PORT)];
    return this.roles.run(member, 'psql', '-XAt', ...place, '-U', 'directorate', '-c', statement);
  }

  async until({ api }: Side, state: Schemas['ManagerPairStatus']['state']): Promise<Schemas['ManagerPairStatus']> {
    const look = async (): Promise<Schemas['ManagerPairStatus']> => {
      const { status } = await api.get<Schemas['ManagerPairView']>('/manager-pair');
      waitUnless(status.state === state, JSON.stringify(status));
      return status;
    };
    return (await eventually(`the pair to be ${state}`, LIMIT_MS, look, 1000)).value;
  }

  /** Sets up the pair if necessary, and returns the active side and the standby. */
  async paired(): Promise<readonly [Side, Side]> {
    const [first, second] = this.sides;
    const isFirst = (await first.api.call('GET', '/manager-pair')).status === 200;
    const [active, standby] = isFirst ? [first, second] : [second, first];
    if ((await active.api.get('/manager-pair'))['spec'] === null) {
      const names = [active.member.name, standby.member.name];
      await this.cli(active.member.ipv4, 'manager-pair', 'setup', ...names, '--quorum-ip', PAIR_IP);
    }
    await this.until(active, 'protected');
    return [active, standby];
  }

  async powerOff({ member, stack }: Side): Promise<void> {
    await this.roles.cut(member);
    await stack.kill();
    await this.roles.powerOff(member);
  }

  async powerOn({ member, stack }: Side): Promise<void> {
    await this.roles.powerOn(member);
    await stack.startInPair(AbortSignal.timeout(LIMIT_MS));
  }

  async down(): Promise<void> {
    await this.sides[1].stack.stop().catch(() => undefined);
    await this.roles.down();
    await rm(this.dir, { recursive: true, force: true });
  }

  async #prepare(): Promise<void> {
    const [first, second] = this.sides;
    [this.#token] = await Promise.all([first.stack.issueToken('pair'), second.stack.start()]);
    second.api.useToken(this.#token);
    for (const { member, stack } of this.sides) await stack.writeSettings(this.dir, member.name);
    await first.api.finish(
      await first.api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: TOLERANCE_SECONDS } }),
    );
  }
}
