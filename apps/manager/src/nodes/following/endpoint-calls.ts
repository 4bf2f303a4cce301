import { Injectable } from '@nestjs/common';
import { MEMBER_PATHS } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { deriveKnockToken, sendKnock } from '#libs/pki';
import { NodeCalls } from '../../fleet/certificates/node-calls.js';
import { ManagerEndpointsService } from '../../fleet/cluster/manager-endpoints.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';

const EVERY_MS = 5000;
/**
 * How long to wait before the manager calls a node directly. A node that can still reach the queue gets the new address
 * faster through the queue.
 */
const QUEUE_MS = 3000;
const CALL_MS = 4000;

/**
 * Sends the manager's new address directly to nodes that still try to reach the queue at the old address. Without this,
 * nodes would never find a manager that was restored on another host.
 */
@Injectable()
export class EndpointCalls extends BackgroundLoop {
  /**
   * IDs of the `manager.moved` commands that need no further direct call. Their nodes already have the manager's new
   * address, and will fetch the command from the queue.
   */
  private readonly notified = new Set<string>();

  constructor(
    private readonly transactor: Transactor,
    private readonly machines: MachineRepository,
    private readonly endpoints: ManagerEndpointsService,
    private readonly calls: NodeCalls,
    private readonly clock: Clock,
    private readonly rehearsal: Rehearsal,
  ) {
    super(EVERY_MS, EVERY_MS);
  }

  /** A node of the original cluster would trust this call, and would follow the rehearsal's manager. */
  protected override isPaused(): boolean {
    return this.rehearsal.isOn;
  }

  protected async work(): Promise<void> {
    const waiting = await rowsOf<{ id: string; machineId: string; isDue: boolean }>(
      this.transactor.reader,
      `SELECT id, machine_id AS "machineId", created_at < $1 AS "isDue" FROM command
       WHERE type = 'manager.moved' AND finished_at IS NULL AND superseded_by IS NULL`,
      [new Date(this.clock.now().getTime() - QUEUE_MS)],
    );
    if (waiting.length === 0) this.sleepUntilChanged(['command']);
    const silent = waiting.filter(({ id, isDue }) => isDue && !this.notified.has(id));
    if (silent.length === 0) return;
    const cluster = await readCluster(this.transactor.reader);
    const endpoints = this.endpoints.listEndpoints(cluster);
    const request = { path: MEMBER_PATHS.managerMoved, body: endpoints, limitMs: CALL_MS, longestAnswer: 10_000 };
    // If the manager's host has a new address, so has its agent, which could not report that yet.
    const ownHost = cluster.quorumIp === null ? [] : [{ address: cluster.quorumIp }];
    const call = await this.calls.prepare();
    const members = (await this.machines.list()).filter(({ state }) => state === 'member');
    await Promise.all(
      members.map(async (machine) => {
        const command = silent.find(({ machineId }) => machineId === machine.id);
        if (command === undefined) return;
        // The node's firewall does not know the manager's new address either.
        const { redisHash, addresses, agentPort } = machine;
        if (redisHash !== null)
          for (const { address } of addresses) sendKnock(address, agentPort, deriveKnockToken(redisHash));
        try {
          await call({ ...machine, addresses: [...machine.addresses, ...ownHost] }, request);
          this.notified.add(command.id);
          this.logger.log(`Sent the manager's address to ${machine.name}`);
        } catch (error) {
          this.logger.debug(`Cannot send the manager's address to ${machine.name}: ${messageOf(error)}`);
        }
      }),
    );
  }
}
