import { Injectable, Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type CommandPayload, firewallAddress, type MachineReport } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { ChangesService } from '../../changes/changes.service.js';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import type { Actor } from '../../platform/actor/actor.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { readFirewall } from './firewall.entity.js';

export interface FirewallNode extends Pick<Machine, 'id' | 'name' | 'roles'> {
  /** Whether the agent is new enough. */
  readonly isSupported: boolean;
  /** Null if the node is down. */
  readonly report: MachineReport | null;
}

const PATIENCE_MS = 25_000;
const STEPS = { 'firewall.admit': 'Let a joining host through the firewall', 'firewall.examine': 'Check the firewall' };

/** Reaches the firewalls of the nodes, and keeps them out of the way of joins and removals. */
@Injectable()
export class FirewallNodes {
  private readonly logger = new Logger(FirewallNodes.name);

  constructor(
    private readonly machines: MachineRepository,
    private readonly observations: ObservationStore,
    private readonly questions: MachineQuestions,
    private readonly changes: ChangesService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async list(tx?: EntityManager): Promise<FirewallNode[]> {
    const members = (await this.machines.list(tx)).filter(({ state }) => state === 'member' || state === 'quarantined');
    return members.map(({ id, name, roles, facts }) => {
      const seen = this.observations.getLatest(id);
      const report = isFresh(seen, this.clock.now()) ? seen.report : null;
      return { id, name, roles, report, isSupported: facts?.sections?.includes('firewall') === true };
    });
  }

  send<T extends keyof typeof STEPS>(
    actor: Actor,
    { id, name }: FirewallNode,
    type: T,
    payload: CommandPayload<T>,
  ): Promise<unknown> {
    const step = STEPS[type];
    const question = { machineId: id, machineName: name, type, payload, kind: type, step, title: `${step} of ${name}` };
    return this.questions.queryNode(actor, { ...question, patienceMs: PATIENCE_MS });
  }

  /** Lets a host reach the manager for its join test. If that fails, the test names the port that is closed. */
  async admitGuest(hosts: readonly string[]): Promise<void> {
    const addresses = [...new Set(hosts)].filter((host) => firewallAddress.safeParse(host).success).slice(0, 64);
    const filtering = (await this.list()).filter(({ report }) => report?.firewall !== undefined);
    await Promise.all(
      filtering.map((node) =>
        this.send(SYSTEM_ACTOR, node, 'firewall.admit', { addresses }).catch((error: unknown) =>
          this.logger.warn(`Cannot let a joining host through the firewall of ${node.name}: ${messageOf(error)}`),
        ),
      ),
    );
  }

  /** A new member changes the firewall of every node. Returns the nodes that are down, which must not delay the join. */
  async listLateNodeIds(): Promise<string[]> {
    if (!(await readFirewall(this.transactor.reader)).enabled) return [];
    return (await this.list()).filter(({ report }) => report === null).map(({ id }) => id);
  }

  /** Call this after a node was deleted. Until then it needed the cluster's ports in order to leave. */
  async closeFor(id: string, name: string): Promise<void> {
    if (!(await readFirewall(this.transactor.reader)).enabled) return;
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'firewall.close',
      title: `Close the cluster's ports to ${name}`,
      work: () => Promise.resolve({ subject: { type: 'node', id, name }, before: null, after: null, object: null }),
    });
  }
}
