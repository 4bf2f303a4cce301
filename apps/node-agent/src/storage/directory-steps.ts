import type { ObservedStore } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { StoreServerPort } from '#libs/host';
import { ARCHIVE, type StoreServerStep } from '#libs/storage';
import type { Clock } from '../shared/clock.js';
import { oneLine } from '../shared/one-line.js';

/**
 * The pause before a failed step is retried. Assigning a quota project walks the whole directory, which is too
 * expensive to repeat at every check.
 */
const RETRY_MS = 60_000;
const MAX_REPORTED = 100;
const GOALS = {
  'make-folders': 'created',
  'mark-folders': 'put under its quota',
  'reset-folders': 'given its owner and mode',
  'lock-folders': 'locked',
  'close-mail': 'given a protected directory for its mail',
  'open-mail': 'prepared for the move of its mail',
} as const;

interface DirectoryStep {
  readonly name: string;
  readonly goal: string;
  readonly step: StoreServerStep;
}
type DirectoryFault = NonNullable<ObservedStore['folderFaults']>[number];

/**
 * Applies the steps of a plan in such a way that an error in one directory fails only that site, not its whole store.
 */
export class DirectorySteps {
  private readonly faults = new Map<string, DirectoryFault & { readonly store: string; readonly atMs: number }>();

  constructor(
    private readonly storeServer: Pick<StoreServerPort, 'apply'>,
    private readonly clock: Clock,
  ) {}

  /**
   * Returns the steps to run now, leaving out steps that failed recently. Also forgets the errors of steps that are no
   * longer planned.
   */
  selectDue(steps: readonly StoreServerStep[]): StoreServerStep[] {
    const planned = new Set(steps.flatMap(splitByDirectory).map(keyOf));
    for (const key of this.faults.keys()) if (!planned.has(key)) this.faults.delete(key);
    return steps.filter((step) => {
      const parts = splitByDirectory(step);
      return parts.length === 0 || parts.some((part) => this.isDue(part));
    });
  }

  /** Throws only for a step that concerns a whole store or the NFS server. */
  async apply(step: StoreServerStep): Promise<void> {
    const parts = splitByDirectory(step);
    if (parts.length === 0) await this.storeServer.apply(step);
    for (const part of parts.filter((one) => this.isDue(one))) {
      await this.storeServer.apply(part.step).catch((error: unknown) => {
        const detail = oneLine(`The directory ${part.name} could not be ${part.goal}: ${messageOf(error)}`, 300);
        const fault = {
          name: oneLine(part.name, 100),
          detail,
          store: step.store ?? '',
          atMs: this.clock.monotonicMs(),
        };
        this.faults.set(keyOf(part), fault);
      });
    }
  }

  listFaults(store: string): DirectoryFault[] {
    const faults = [...this.faults.values()].filter((fault) => fault.store === store);
    return faults.slice(0, MAX_REPORTED).map(({ name, detail }) => ({ name, detail }));
  }

  private isDue(part: DirectoryStep): boolean {
    const fault = this.faults.get(keyOf(part));
    return fault === undefined || this.clock.monotonicMs() - fault.atMs >= RETRY_MS;
  }
}

const keyOf = ({ name, step }: DirectoryStep): string => `${step.store}/${step.kind}/${name}`;

function splitByDirectory(step: StoreServerStep): DirectoryStep[] {
  if ('folders' in step) {
    const goal = GOALS[step.kind];
    return step.folders.map((folder) => ({ name: folder.name, goal, step: { ...step, folders: [folder] } }));
  }
  if (step.kind === 'move-folder') {
    const isReturning = step.from.startsWith(`${ARCHIVE}/`);
    return [{ name: isReturning ? step.to : step.from, goal: isReturning ? 'brought back' : 'archived', step }];
  }
  return step.kind === 'delete-archive' ? [{ name: `${ARCHIVE}/${step.archive}`, goal: 'deleted', step }] : [];
}
