import type { Schemas } from '#libs/api-client';
import { messageOf } from '#libs/errors';
import type { ClusterApi } from '../cluster/api.js';
import type { Managers } from '../cluster/managers.js';
import { until } from '../cluster/until.js';
import type { Step } from '../cluster/step.js';
import type { Lab } from '../lab.js';
import { mustRun } from '../programs/runner.js';
import { MEMBERS, PAIR_IP, VIRTUAL_IP } from './topology.js';

/** The outage tolerance. It is higher than the product's default, because all machines share one host's CPUs. */
const TOLERANCE_SECONDS = 12;

export interface PairSetupOptions {
  readonly api: ClusterApi;
  readonly lab: Lab;
  readonly managers: Managers;
  readonly step: Step;
  readonly signal: AbortSignal;
}

/** The current state of a director or a manager within its pair. */
export interface Standing {
  readonly name: string;
  readonly pair: 'director' | 'manager';
  readonly state: 'active' | 'ready' | 'not-ready';
}

/** Two directors that share the virtual IP, and two managers that share the quorum IP. */
export class PairSetup {
  constructor(private readonly options: PairSetupOptions) {}

  /** A pair from an earlier start must elect its active manager before the API answers. */
  async resume(): Promise<void> {
    const { managers } = this.options;
    if (managers.sides.every(({ stack }) => stack.pairOrder === null)) return;
    await this.#until('Wait for an active manager', async () =>
      (await managers.inCharge.stack.isServing()) ? null : 'No manager is active yet.',
    );
  }

  /**
   * If an earlier start was interrupted while it created the pair, the agents resume that work and stop the manager for
   * it.
   */
  async finishFounding(): Promise<void> {
    const pair = await this.#managerPair().catch(() => null);
    if (pair === null || pair.status.state === 'starting') await this.untilProtected();
  }

  async pairDirectors(): Promise<void> {
    const { api, step } = this.options;
    await step('Enable failover between the directors', async () => {
      if ((await api.get<Schemas['FailoverView']>('/failover')).isEnabled) return;
      await api.run('PATCH', '/director-settings', { body: { spec: { failover: { isEnabled: true } } }, etag: '*' });
    });
  }

  async pairManagers(): Promise<void> {
    const { api, managers, step } = this.options;
    await step('Create the manager pair', async () => {
      if ((await this.#managerPair()).spec !== null) return;
      await api.run('PATCH', '/redundancy', {
        body: { spec: { outageToleranceSeconds: TOLERANCE_SECONDS } },
        etag: '*',
      });
      const { inCharge, sides } = managers;
      const [primary, secondary] = await Promise.all(
        [inCharge, ...sides.filter((side) => side !== inCharge)].map(({ name }) =>
          api.byName<{ readonly id: string; readonly name: string }>('/nodes', name),
        ),
      );
      const spec = { primaryNodeId: primary?.id, secondaryNodeId: secondary?.id, quorumIp: PAIR_IP };
      // Do not wait for the operation: the manager is down while its data moves into the pair.
      await api.send('PUT', '/manager-pair', { spec }, { 'if-match': '*' });
    });
  }

  async untilProtected(): Promise<void> {
    await this.#until('Wait until manager failover is available', async () => {
      const status = (await this.#managerPair().catch(() => null))?.status;
      if (status === undefined) return 'No manager is active at the moment.';
      if (status.state === 'protected') return null;
      // Until the voters have started, each member reports that its connections to them are refused.
      if (status.members.some(({ trouble }) => trouble?.includes('ECONNREFUSED')))
        return 'The voters do not answer yet.';
      return status.members.map(({ name, state, trouble }) => `${name}: ${trouble ?? state}`).join(' · ');
    });
    await this.#until('Wait until director failover is available', async () => {
      const group = await this.#directorPair();
      return group?.isProtected === true ? null : (group?.reason ?? `The directors do not share ${VIRTUAL_IP}.`);
    });
  }

  /**
   * Finds the active members without asking a manager, which may be down or out of date. The result may include a
   * machine that died while it was active.
   */
  async active(pair: Standing['pair']): Promise<string[]> {
    const { lab, managers } = this.options;
    if (pair === 'manager') return [managers.inCharge.name];
    const names = MEMBERS.pairs.filter(({ roles }) => roles.includes('director')).map(({ name }) => name);
    const argv = ['ip', '-o', 'addr', 'show', 'dev', 'eth0', 'to', VIRTUAL_IP];
    const found = await Promise.all(names.map((name) => mustRun(lab.machine(name), argv)));
    return names.filter((_name, index) => found[index] !== '');
  }

  /** Returns the states that the manager reports. Rejects while no manager is active. */
  async standings(): Promise<Standing[]> {
    const [group, { status }] = await Promise.all([this.#directorPair(), this.#managerPair()]);
    return [
      ...(group?.directors ?? []).map(({ name, isCarrier, isReady }): Standing => {
        return { name, pair: 'director', state: isCarrier ? 'active' : isReady ? 'ready' : 'not-ready' };
      }),
      ...status.members.map(({ name, state }): Standing => {
        return { name, pair: 'manager', state: state === 'active' || state === 'ready' ? state : 'not-ready' };
      }),
    ];
  }

  #managerPair(): Promise<Schemas['ManagerPairView']> {
    return this.options.api.get('/manager-pair');
  }

  async #directorPair(): Promise<Schemas['SharedVirtualIpsView'] | undefined> {
    const { groups } = await this.options.api.get<Schemas['FailoverView']>('/failover');
    return groups.find(({ addresses }) => addresses.includes(VIRTUAL_IP));
  }

  #until(title: string, obstacle: () => Promise<string | null>): Promise<void> {
    const { step, signal } = this.options;
    return step(title, (note) => until(() => obstacle().catch(messageOf), signal, note));
  }
}
