import type { MachineState } from '#libs/contracts';
import type { ReplicaPort } from '#libs/host';
import type { Failure, MachinePart, PartResult } from '../../machine-state/part.js';
import type { EffectSink } from '../../machine-state/pending-effects.js';
import { warnAboutStores } from '../store-warnings.js';
import type { StoreDriver } from './store-driver.js';
import type { StoreService } from './store-service.js';

/**
 * Hosts only the stores that are safe to mount here: a replicated store only on its holder, and never a copy that may
 * be outdated.
 */
export class ReplicatedStoresPart implements MachinePart {
  readonly id = 'stores';
  readonly name = 'stores';
  /** The size of the replicated store's image in the last document. */
  private imageBytes: number | undefined;

  constructor(
    private readonly service: Pick<StoreService, 'keep'>,
    private readonly driver: Pick<StoreDriver, 'kept' | 'settle'>,
    private readonly drbd: Pick<ReplicaPort, 'metadataOf' | 'removeMetadata' | 'readSizeBytes'>,
    private readonly effects: EffectSink,
  ) {}

  async reconcile(document: MachineState | null): Promise<PartResult> {
    this.expectGrowth(document);
    const result = await this.hostStores(document);
    return { ...result, warnings: warnAboutStores('stores', result.failures) };
  }

  private async hostStores(document: MachineState | null): Promise<PartResult> {
    const { service, driver, drbd } = this;
    if (document?.sections?.storeReplica !== undefined) return service.keep(document, () => driver.kept());
    if (!(await driver.settle())) {
      return {
        aim: '',
        steps: [],
        failures: [{ subject: this.name, message: 'The replication is ending.', isPending: true }],
      };
    }
    const stores = document?.sections?.stores ?? [];
    const failures: Failure[] = [];
    for (const { id, name, heirOf } of stores) {
      const [metadata] = drbd.metadataOf(id);
      if (metadata === undefined) continue;
      const message = `Another node may have a newer copy. If this is the right one, remove ${metadata.path}`;
      if (metadata.replicaId === heirOf) await drbd.removeMetadata(id);
      else failures.push({ subject: `store ${name}`, message, concerns: [id, name] });
    }
    const result = await service.keep(document, () => stores.filter(({ id }) => drbd.metadataOf(id).length === 0));
    return { ...result, failures: [...result.failures, ...failures] };
  }

  /** Makes the operation that enlarges the store wait for DRBD, which `StoreDriver` resizes in the background. */
  private expectGrowth(document: MachineState | null): void {
    const { storeReplica, stores } = document?.sections ?? {};
    const backing = stores?.find(({ id }) => id === storeReplica?.storeId)?.backing;
    const formerBytes = this.imageBytes;
    this.imageBytes = backing?.kind === 'image' ? backing.sizeBytes : undefined;
    if (formerBytes === undefined || (this.imageBytes ?? 0) <= formerBytes || this.driver.kept() === null) return;
    this.effects.expect(
      'The replicated store has not grown yet. It grows once both copies are in sync.',
      () => this.drbd.readSizeBytes() > formerBytes,
    );
  }
}
