import { join } from 'node:path';
import { CATALOGUE_DIRECTORIES_MAX, type ObservedStandbyData } from '#libs/contracts';
import type { DirectoryMirror } from '#libs/host';
import type { ServiceCatalogue } from '../../daemons/service-catalogue.js';
import type { Clock } from '../../shared/clock.js';
import { REPLACED } from './local-data.js';

const MEASURE_MS = 600_000;

type Sizes = Omit<ObservedStandbyData, 'copies'>;

export interface DirectorySizesOptions {
  readonly stateDir: string;
  /** Where the copies are kept. */
  readonly root: string;
  readonly catalogue: Pick<ServiceCatalogue, 'readDirectories'>;
  readonly mirror: DirectoryMirror;
  readonly clock: Clock;
}

/** Measures the catalogue's directories for the preflight, in the background. */
export class DirectorySizes {
  private sizes: Sizes = { directories: [], spaceBytes: null };
  private measured = { key: '[]', atMs: 0 };
  private isMeasuring = false;

  constructor(private readonly options: DirectorySizesOptions) {}

  /** Returns the last sizes, and starts to measure again if they are old or the catalogue has changed. */
  read(): Sizes {
    if (!this.isMeasuring) {
      this.isMeasuring = true;
      // A size that cannot be measured stays unknown.
      void this.measure()
        .catch(() => undefined)
        .finally(() => (this.isMeasuring = false));
    }
    return this.sizes;
  }

  private async measure(): Promise<void> {
    const { catalogue, mirror, clock, stateDir, root } = this.options;
    const entries = [...(await catalogue.readDirectories()).values()].slice(0, CATALOGUE_DIRECTORIES_MAX);
    const key = JSON.stringify(entries);
    if (key !== this.measured.key) {
      // The names are reported at once, because measuring a large directory takes minutes.
      const directories = entries.map(({ name }) => ({ name, bytes: null, freeBytes: null, isOnAgentDisk: false }));
      this.sizes = { directories, spaceBytes: null };
    } else if (clock.monotonicMs() - this.measured.atMs < MEASURE_MS) return;
    this.measured = { key, atMs: clock.monotonicMs() };
    if (entries.length === 0) return;
    const own = (await mirror.readDisk(root)) ?? (await mirror.readDisk(stateDir));
    const copiesBytes =
      ((await mirror.measureBytes(root)) ?? 0) - ((await mirror.measureBytes(join(root, REPLACED))) ?? 0);
    const directories: Sizes['directories'] = [];
    for (const { name, directory } of entries) {
      const disk = await mirror.readDisk(directory).catch(() => null);
      const bytes = await mirror.measureBytes(directory).catch(() => null);
      directories.push({ name, bytes, freeBytes: disk?.freeBytes ?? null, isOnAgentDisk: disk?.id === own?.id });
    }
    this.sizes = { directories, spaceBytes: own === null ? null : own.freeBytes + Math.max(0, copiesBytes) };
  }
}
