import { Injectable } from '@nestjs/common';
import type { ObservedStore } from '#libs/contracts';
import { ObservationStore } from '../../fleet/observations/observation-store.js';

type DirectoryUsage = ObservedStore['folders'][number];

/** Provides the disk usage of the sites on a store, by site name. It uses the latest report, however old that is. */
@Injectable()
export class StoreUsage {
  constructor(private readonly store: ObservationStore) {}

  readBySite(storeId: string): ReadonlyMap<string, DirectoryUsage> {
    const observed = this.store
      .everyReport()
      .flatMap(({ stores = [] }) => stores)
      .find(({ id }) => id === storeId);
    return new Map(observed?.folders.map((folder) => [folder.name, folder]));
  }
}
