import { Injectable } from '@nestjs/common';
import { MEMBER_PATHS, siteTrafficAnswer } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type CallNode, NodeCalls } from '../../fleet/certificates/node-calls.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { type AppServer, listAppServers } from './app-servers.js';
import { mergeOldDays, storeTraffic } from './traffic-rows.js';

const EVERY_MS = 60_000;
const MERGE_EVERY_MS = 86_400_000;
const LIMITS = { limitMs: 10_000, longestAnswer: 16 * 1024 * 1024 };
/** The first answer of a node has the totals of all its sites, so only a few are held in memory at once. */
const NODES_AT_ONCE = 4;

/** Fetches from the app servers how much they have served for each site. */
@Injectable()
export class TrafficCollector extends BackgroundLoop {
  /** By node id. A new manager has none, and so fetches all that the nodes still have. */
  private readonly cursors = new Map<string, string>();
  private mergedAtMs = -Infinity;
  private waiting: AppServer[] = [];

  constructor(
    private readonly machines: MachineRepository,
    private readonly reports: Reports,
    private readonly calls: NodeCalls,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(EVERY_MS, EVERY_MS, 'The traffic of sites is incomplete');
  }

  /** Skips the remaining nodes, because each one behind a firewall would delay the shutdown. */
  override onApplicationShutdown(): Promise<void> {
    this.waiting.length = 0;
    return super.onApplicationShutdown();
  }

  async work(): Promise<void> {
    const { reader } = this.transactor;
    const [anySite] = await reader.query<object[]>('SELECT FROM site LIMIT 1');
    if (anySite === undefined) return;
    const waiting = listAppServers(await this.machines.list(), this.reports).filter((one) => one.obstacle === null);
    this.waiting = waiting;
    const call = await this.calls.prepare();
    const failures: string[] = [];
    while (waiting.length > 0) {
      await Promise.all(
        waiting
          .splice(0, NODES_AT_ONCE)
          .map(({ machine }) =>
            this.collect(call, machine).catch((error: unknown) =>
              failures.push(`${machine.name}: ${messageOf(error)}`),
            ),
          ),
      );
    }
    const now = this.clock.now();
    if (now.getTime() - this.mergedAtMs >= MERGE_EVERY_MS) {
      await mergeOldDays(reader, now);
      this.mergedAtMs = now.getTime();
    }
    if (failures.length > 0) throw new Error(failures.sort().join('; '));
  }

  private async collect(call: CallNode, machine: Machine): Promise<void> {
    const body = { cursor: this.cursors.get(machine.id) ?? '' };
    const answer = siteTrafficAnswer.safeParse(
      await call(machine, { path: MEMBER_PATHS.siteTraffic, body, ...LIMITS }),
    );
    if (!answer.success) throw new Error('its answer has an unexpected format');
    await storeTraffic(this.transactor.reader, machine.id, answer.data.totals, this.clock.now());
    this.cursors.set(machine.id, answer.data.cursor);
  }
}
