import type { MachineState, ObservedArbiter } from '#libs/contracts';
import { type OwnVoter, Partnership } from '#libs/redundancy';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { FenceWatch } from './fence-watch.js';

interface PartnershipPartOptions {
  readonly voter: OwnVoter;
  readonly fences: FenceWatch;
  readonly leaseId: () => string | null;
  readonly clock: Clock;
  readonly log: Log;
}

/** Applies the `partnership` section, which voters receive while there is no witness. */
export class PartnershipPart implements MachinePart {
  readonly id = 'partnership';
  readonly name = 'voting without a witness';
  private partnership: Partnership | null = null;

  constructor(private readonly options: PartnershipPartOptions) {}

  reconcile(document: MachineState | null): Promise<PartResult> {
    const { fences, log, ...ports } = this.options;
    const { partnership: section, arbiter, writerRoles } = document?.sections ?? {};
    fences.configure(section?.fence ?? null);
    void fences.testIfDue();
    if (document === null || section === undefined || writerRoles === undefined) {
      this.partnership?.configure(null);
      this.partnership = null;
    } else {
      const { machineId } = document;
      this.partnership ??= new Partnership({
        ...ports,
        machineId,
        fence: () => fences.fence(),
        onFault: (error) => log.warn('a step of voting without a witness has failed', { error }),
      });
      const partnerId = arbiter?.voters.find((voter) => voter.machineId !== machineId)?.machineId;
      this.partnership.configure({ ...writerRoles, partnerId, canBeFenced: section.canBeFenced });
    }
    return Promise.resolve({ aim: '', steps: [], failures: [] });
  }

  lacksWitness(): boolean {
    return this.partnership !== null;
  }

  report(): Pick<ObservedArbiter, 'partnership'> {
    if (this.partnership === null) return {};
    const { trouble: fenceTrouble, slowSeconds: slowFenceSeconds } = this.options.fences;
    return { partnership: { hasCastingVote: this.partnership.hasCastingVote(), fenceTrouble, slowFenceSeconds } };
  }

  async stop(): Promise<void> {
    await this.partnership?.stop();
  }
}
