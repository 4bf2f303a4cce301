import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { hasApplied, type MachineReport, OBSERVATION_TTL_SECONDS } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { endingOf } from '../../fleet/commands/command-ending.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import type { RollingNode } from './next-wave.js';
import type { AnsweredTurn } from './roll-record.js';

/** How long a newly started manager waits until every working node has sent a report. */
const SETTLING_MS = (OBSERVATION_TTL_SECONDS + 2) * 1000;

/** Reads the health of the nodes that serve sites, and their progress in applying a change. */
@Injectable()
export class RollingNodes implements OnApplicationBootstrap {
  private begunMs = performance.now();

  constructor(
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
    private readonly clock: Clock,
  ) {}

  onApplicationBootstrap(): void {
    this.begunMs = performance.now();
  }

  async readStates(tx: EntityManager, turns: readonly AnsweredTurn[]): Promise<RollingNode[]> {
    const members = (await this.machines.list(tx)).filter(({ state }) => state === 'member' || state === 'quarantined');
    const now = this.clock.now();
    const isAnyHeard = members.some(({ id }) => isFresh(this.store.getLatest(id), now));
    const isDeaf = performance.now() - this.begunMs < SETTLING_MS || (turns.length > 0 && !isAnyHeard);
    return members
      .filter(({ roles }) => roles.includes('app-server'))
      .map(({ id, name, isInMaintenance }): RollingNode => {
        const turn = turns.find(({ machineId }) => machineId === id);
        const seen = this.store.getLatest(id);
        const isUnheard = isDeaf && (seen !== null || turn !== undefined);
        const report = isFresh(seen, now) ? seen.report : null;
        const node = { machineId: id, name, waiting: turn?.waiting ?? null };
        if (isInMaintenance || (report === null && !isUnheard)) return { ...node, health: 'out', ...FINISHED };
        return { ...node, health: healthOf(report), ...(turn === undefined ? FINISHED : progressOf(turn, report)) };
      });
  }
}

const FINISHED = { taking: null, failure: null };

function healthOf(report: MachineReport | null): RollingNode['health'] {
  if (report === null) return 'unheard';
  const { sites = [], sitesOmitted = 0, mounts = [] } = report;
  const failed = sites.filter(({ state }) => state === 'failed').length;
  const lacksStore = mounts.some(({ state }) => state !== 'mounted');
  return failed > 0 && (lacksStore || failed === sites.length + sitesOmitted) ? 'out' : 'healthy';
}

/**
 * Determines how far a node is with its change. An agent retries a failed change automatically, so its report can show
 * that the change has succeeded after all.
 */
function progressOf(
  { taking, outcome, isSuperseded }: AnsweredTurn,
  report: MachineReport | null,
): Pick<RollingNode, 'taking' | 'failure'> {
  if (taking === null || (outcome?.outcome === 'succeeded' && isSuperseded !== true)) return FINISHED;
  const isApplied = (concern: string): boolean =>
    report !== null && hasApplied(report, taking.revision, { part: 'sites', concern });
  if (taking.sites.every(isApplied)) return FINISHED;
  if (outcome !== null && outcome.outcome !== 'succeeded') return { taking, failure: endingOf(outcome).detail };
  const isTried = outcome !== null && (report?.applied?.sites ?? 0) >= taking.revision;
  const reported = report?.failures.find(({ part }) => part === 'sites')?.message ?? null;
  return { taking, failure: isTried ? reported : null };
}
