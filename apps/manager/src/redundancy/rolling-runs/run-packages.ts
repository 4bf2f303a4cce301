import { Inject, Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { PackageRepository } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { PackageStore } from '../../nodes/packages/package-store.js';
import { SigningKey } from '../../nodes/packages/repository/signing-key.js';
import type { StoredPackage } from '../../nodes/packages/stored-package.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import type { RollingRun } from './rules/run.js';

/** Connects a rolling upgrade with the uploaded packages. Their repository has the id of the run. */
@Injectable()
export class RunPackages {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly store: PackageStore,
    private readonly machines: MachineRepository,
    private readonly cipher: SecretCipher,
  ) {}

  findAll(ids: readonly string[]): Promise<StoredPackage[]> {
    if (ids.length > 0 && this.config.apiPort === 0) {
      throw new DomainError('conflict', 'The manager cannot serve packages, because its HTTPS port is disabled.', {
        hint: 'Set DIRECTORATE_API_PORT to a port other than 0, and restart the manager.',
      });
    }
    return this.store.findAll(ids);
  }

  async publish(tx: EntityManager, { id, packages }: RollingRun): Promise<void> {
    if (packages.length > 0)
      await this.store.publish(
        tx,
        id,
        packages.map((one) => one.id),
      );
  }

  async assertPublished({ id, packages }: RollingRun): Promise<void> {
    if (packages.length === 0 || (await this.store.isPublished(id))) return;
    throw new DomainError(
      'conflict',
      'The manager no longer has the packages of this run: backups do not contain them.',
      {
        hint: 'Start a new upgrade with the files. It skips the nodes that are upgraded already.',
      },
    );
  }

  /** Returns what a node needs to find and to trust the repository, or undefined if the run has none. */
  async describeRepository(tx: EntityManager, { id, packages }: RollingRun): Promise<PackageRepository | undefined> {
    if (packages.length === 0) return undefined;
    const pair = livingPair(await readCluster(tx));
    const managers = (await this.machines.list()).filter(
      (one) => one.id === pair?.primaryId || one.id === pair?.secondaryId,
    );
    const spareAddresses = managers.flatMap(({ addresses }) => addresses.slice(0, 1).map(({ address }) => address));
    return { id, publicKey: (await SigningKey.derive(this.cipher)).exportPublicKey(), spareAddresses };
  }

  /** A run that has skipped all its nodes has proven nothing. */
  async markProven(tx: EntityManager, { id, packages, steps }: RollingRun): Promise<void> {
    const hasInstalled = steps.some(({ phase, isManual }) => phase === 'done' && !isManual);
    if (packages.length > 0 && hasInstalled) await this.store.markProven(tx, id);
  }
}
