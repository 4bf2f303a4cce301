import { messageOf } from '#libs/errors';
import type { SitePort } from '#libs/host';
import type { Failure } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';
import { renderSiteStep, type PlannedStep } from './site-plan.js';
import type { SiteRecords } from './site-records.js';

/**
 * The time budget for postponed steps in one run. Creating a user takes up to half a second, and the agent's other
 * parts are waiting.
 */
const LATER_MS = 1000;

/**
 * Applies the planned steps for users, links and directories, either immediately or gradually while the sites are
 * already served.
 */
export class SiteSteps {
  private later: readonly PlannedStep[] = [];
  /** Users whose directory for temporary files is known to exist. */
  private readonly prepared = new Set<string>();

  constructor(
    private readonly port: SitePort,
    private readonly records: SiteRecords,
    private readonly clock: Clock,
  ) {}

  /** Applies all steps now. Returns the error of each site whose step failed, by site id. */
  async applyAll(planned: readonly PlannedStep[], done: string[]): Promise<ReadonlyMap<string, string>> {
    const faults = new Map<string, string>();
    for (const step of planned) {
      try {
        await this.applyOne(step);
        done.push(renderSiteStep(step));
      } catch (error) {
        if (!('siteId' in step)) throw error;
        faults.set(step.siteId, messageOf(error));
      }
    }
    return faults;
  }

  /** Replaces the list of postponed steps. */
  postpone(planned: readonly PlannedStep[]): void {
    this.later = planned.filter((step) => step.kind !== 'make-folder' || !this.prepared.has(step.name));
  }

  /** Applies postponed steps until the time budget of this run is used up. */
  async applyPostponed(): Promise<Failure[]> {
    const { clock, records } = this;
    if (this.later.length === 0) return [];
    const added = this.later.flatMap((step) => (step.kind === 'add-user' ? [[step.name, step.uid] as const] : []));
    await records.change({ users: { ...records.get()?.users, ...Object.fromEntries(added) } });
    const untilMs = clock.monotonicMs() + LATER_MS;
    const removed = new Set<string>();
    const failures: Failure[] = [];
    let count = 0;
    for (const step of this.later) {
      if (clock.monotonicMs() > untilMs) break;
      count += 1;
      try {
        await this.applyOne(step);
        if (step.kind === 'remove-user') removed.add(step.name);
        if (step.kind === 'make-folder') this.prepared.add(step.name);
      } catch (error) {
        failures.push({ subject: renderSiteStep(step), message: messageOf(error), concerns: [] });
      }
    }
    this.later = this.later.slice(count);
    const left = Object.entries(records.get()?.users ?? {}).filter(([name]) => !removed.has(name));
    await records.change({ users: Object.fromEntries(left) });
    return failures;
  }

  private applyOne(step: PlannedStep): Promise<void> {
    const { port } = this;
    switch (step.kind) {
      case 'set-link':
        return port.setLink(step.path, step.target);
      case 'remove-link':
        return port.remove(step.path);
      case 'add-user':
        return port.addUser({ name: step.account, uid: step.uid, home: step.home });
      case 'make-folder':
        return port.makeFolderAs(step.uid, step.path);
      case 'remove-user':
        return port.removeUser(step.account);
    }
  }
}
