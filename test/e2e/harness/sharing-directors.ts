import type { Redis } from 'ioredis';
import { KNOWN_SECTIONS, type MachineState, type ObservedRouting, type VirtualIpSwitch } from '#libs/contracts';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { HandMachine } from './hand-machine.js';
import type { TestManager } from './manager.js';
import type { Stores } from './stores.js';

const AGENT = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };
const REPORT_MS = 300;
const now = (): string => new Date().toISOString();

/** A director without an agent. It knows its newest document, and holds the shared virtual IP when the test says so. */
interface Director {
  readonly machine: HandMachine;
  readonly redis: Redis;
  readonly name: string;
  readonly address: string;
  state: MachineState | null;
  carriesSince: string | null;
  trouble: string | null;
  isInSync: boolean;
  isSilent: boolean;
  switches: VirtualIpSwitch[];
  routing?: ObservedRouting[];
}

/** Two directors that share a virtual IP as soon as they are configured to, and hand it over on request. */
export class SharingDirectors {
  private readonly timer: NodeJS.Timeout;

  private constructor(
    readonly first: Director,
    readonly second: Director,
    private readonly virtualIp: string,
  ) {
    this.timer = setInterval(() => {
      for (const director of [first, second].filter(({ isSilent }) => !isSilent))
        this.report(director).catch(() => undefined);
    }, REPORT_MS);
  }

  static async join(manager: TestManager, stores: Stores, virtualIp: string): Promise<SharingDirectors> {
    const direct = async (name: string, address: string): Promise<Director> => {
      const machine = await HandMachine.join(manager, stores, name, ['director']);
      const { reader } = manager.app.get(Transactor, { strict: false });
      await reader.query('UPDATE machine SET addresses = $2, facts = $3 WHERE id = $1', [
        machine.id,
        JSON.stringify([{ address, prefixLength: 24 }]),
        JSON.stringify({ ...AGENT, links: [] }),
      ]);
      return {
        machine,
        redis: await machine.connect(),
        name,
        address,
        state: null,
        carriesSince: null,
        trouble: null,
        isInSync: true,
        isSilent: false,
        switches: [],
      };
    };
    const pair = new SharingDirectors(
      await direct('director-1', '10.77.0.11'),
      await direct('director-2', '10.77.0.12'),
      virtualIp,
    );
    await pair.obey(pair.first, pair.second);
    await pair.obey(pair.second, pair.first);
    return pair;
  }

  move(from: Director, to: Director, cause: 'handover' | 'failure'): void {
    [from.carriesSince, to.carriesSince] = [null, now()];
    const cost = cause === 'handover' ? { gapMs: 8, connectionsLost: 0 } : { gapMs: 310, connectionsLost: null };
    const routerId = to.state?.sections?.failover?.groups[0]?.routerId ?? 1;
    to.switches.unshift({
      routerId,
      name: this.virtualIp,
      at: now(),
      from: from.name,
      cause,
      connectionsKept: 260,
      ...cost,
    });
  }

  async leave(): Promise<void> {
    clearInterval(this.timer);
    await Promise.all([this.first, this.second].map(({ machine }) => machine.leave()));
  }

  private async obey(director: Director, other: Director): Promise<void> {
    const { machine, redis } = director;
    await machine.work(async ({ commandId, type, payload }) => {
      if (type === 'machine-state.apply') director.state = (payload as { state: MachineState }).state;
      if (type === 'director.hand-over') this.move(director, other, 'handover');
      await machine.answer(redis, commandId, { result: null });
    });
  }

  private async report({
    machine,
    redis,
    address,
    state,
    carriesSince,
    trouble,
    isInSync,
    switches,
    routing,
  }: Director): Promise<void> {
    const groups = state?.sections?.failover?.groups ?? [];
    const mac = `02:00:00:00:00:${address.slice(-2)}`;
    const own = { device: 'eth0', address, prefixLength: 24, mac, managed: false };
    const shared = groups.map(({ routerId, disabledUntil }) => ({
      isDisabled: disabledUntil !== undefined,
      routerId,
      isCarried: carriesSince !== null,
      since: carriesSince ?? now(),
    }));
    const adverts = (groups[0]?.others ?? []).map((other) => ({
      ...other,
      isHeard: carriesSince === null,
      since: now(),
    }));
    const change = {
      ...AGENT,
      ...(routing && { routing }),
      schedulers: ['rr', 'wlc', 'mh'],
      addresses: carriesSince === null ? [own] : [own, { ...own, address: this.virtualIp, managed: true }],
      ...(groups.length === 0 ? {} : { failover: { groups: shared, trouble, isInSync, adverts, switches } }),
    };
    await machine.report(redis, machine.machineReport(change));
  }
}
