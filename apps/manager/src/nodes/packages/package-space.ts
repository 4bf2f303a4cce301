import { Inject, Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { storageSpace } from '../../fleet/cluster/storage-space.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { Transactor } from '../../platform/database/transactor.js';

const MIB = 2 ** 20;
/** An upload is on the disk three times for a while: as received, in its table, and in PostgreSQL's write-ahead log. */
const COPIES = 3;
const RESERVE_BYTES = 256 * MIB;

/** Keeps uploads from filling a manager's disk, because PostgreSQL stops when it cannot write its log. */
@Injectable()
export class PackageSpace {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly reports: Reports,
    private readonly transactor: Transactor,
  ) {}

  async assertEnough(fileName: string, bytes: number): Promise<void> {
    const neededBytes = COPIES * bytes + RESERVE_BYTES;
    const short = (await this.listDisks()).find(({ freeBytes }) => freeBytes !== undefined && freeBytes < neededBytes);
    if (short === undefined) return;
    const [needed, free] = [Math.ceil(neededBytes / MIB), Math.floor((short.freeBytes ?? 0) / MIB)];
    throw new DomainError(
      'conflict',
      `${fileName} needs ${needed} MiB of free space, but ${short.place} has ${free} MiB.`,
      {
        hint: 'Free some space there, and upload the file again.',
      },
    );
  }

  private async listDisks(): Promise<{ place: string; freeBytes: number | undefined }[]> {
    const { stateDir } = this.config;
    const disks = [{ place: `${stateDir} on the manager`, freeBytes: (await storageSpace(stateDir))?.freeBytes }];
    const pair = livingPair(await readCluster(this.transactor.reader));
    for (const { id, name, report } of await this.reports.readAll()) {
      if (id === pair?.primaryId || id === pair?.secondaryId)
        disks.push({ place: `the manager's node ${name}`, freeBytes: report?.resources?.diskFreeBytes });
    }
    return disks;
  }
}
