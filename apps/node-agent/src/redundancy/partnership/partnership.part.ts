import type { MachineState, ObservedArbiter } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { type OwnVoter, Partnership, type TieBreakerHost } from '#libs/redundancy';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import type { FenceWatch } from './fence-watch.js';
import type { Watchdog } from './watchdog.js';

interface PartnershipPartOptions {
  readonly voter: OwnVoter;
  readonly fences: FenceWatch;
  readonly watchdog: Watchdog;
  /** Never rejects. */
  readonly ping: (address: string) => Promise<boolean>;
  readonly ownAddresses: () => readonly { readonly address: string }[];
  readonly leaseId: () => string | null;
  readonly clock: Clock;
  readonly log: Log;
}

/** Applies the `partnership` section, which voters receive while there is no witness. */
export class PartnershipPart implements MachinePart {
  readonly id = 'partnership';
  readonly name = 'voting without a witness';
  private partnership: Partnership | null = null;
  private document: MachineState | null = null;

  constructor(private readonly options: PartnershipPartOptions) {}

  reconcile(document: MachineState | null): Promise<PartResult> {
    const { fences, log, ...ports } = this.options;
    const { partnership: section, arbiter, writerRoles } = document?.sections ?? {};
    this.document = document;
    fences.configure(section?.fence ?? null);
    void fences.testIfDue();
    if (section?.routerAddress !== undefined) void this.options.watchdog.provide();
    if (document === null || section === undefined || writerRoles === undefined) {
      this.partnership?.configure(null);
      this.partnership = null;
      this.options.watchdog.setReset(false);
    } else {
      const { machineId } = document;
      this.partnership ??= new Partnership({
        ...ports,
        machineId,
        host: this.createHost(),
        fence: () => fences.fence(),
        onFault: (error) => log.warn('a step of voting without a witness has failed', { error }),
      });
      const partnerId = arbiter?.voters.find((voter) => voter.machineId !== machineId)?.machineId;
      this.partnership.configure({
        ...writerRoles,
        partnerId,
        canBeFenced: section.canBeFenced,
        routerAddress: section.routerAddress,
      });
    }
    return Promise.resolve({ aim: '', steps: [], failures: [] });
  }

  lacksWitness(): boolean {
    return this.partnership !== null;
  }

  report(): Pick<ObservedArbiter, 'partnership'> {
    if (this.partnership === null) return {};
    const { trouble: fenceTrouble, slowSeconds: slowFenceSeconds } = this.options.fences;
    const tieBreaker =
      this.document?.sections?.partnership?.routerAddress === undefined
        ? undefined
        : { trouble: this.partnership.findTieBreakerTrouble(), hasWatchdog: this.options.watchdog.isAvailable() };
    return {
      partnership: { hasCastingVote: this.partnership.hasCastingVote(), fenceTrouble, slowFenceSeconds, tieBreaker },
    };
  }

  async stop(): Promise<void> {
    await this.partnership?.stop();
    this.options.watchdog.setReset(false);
  }

  private createHost(): TieBreakerHost {
    const { ping, watchdog } = this.options;
    return {
      pingRouter: async (address) => !this.isOfCluster(address) && (await ping(address)),
      pingPartner: async () => (await Promise.all(this.listPartnerAddresses().map(ping))).includes(true),
      setReset: (isWanted) => watchdog.setReset(isWanted),
    };
  }

  /** A node that pings itself gets an answer even when it is cut off. */
  private isOfCluster(routerAddress: string): boolean {
    const moving = this.document?.sections?.writerRoles?.roles.flatMap(({ addresses }) => addresses) ?? [];
    const own = [...this.options.ownAddresses(), ...moving].map(({ address }) => address);
    return [...own, ...this.listPartnerAddresses()].some(
      (one) => canonicalAddress(one) === canonicalAddress(routerAddress),
    );
  }

  private listPartnerAddresses(): string[] {
    const voters = this.document?.sections?.arbiter?.voters ?? [];
    return voters.flatMap(({ machineId, addresses }) => (machineId === this.document?.machineId ? [] : addresses));
  }
}
