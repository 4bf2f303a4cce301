import type { RepositoryDamage } from '#libs/contracts';
import type { Clock } from '../../shared/clock.js';
import { oneLine } from '../../shared/one-line.js';
import { backupNameOf, type Snapshot } from '../snapshots.js';
import { checkQuickly, checkRepository, type Findings, type Repository } from './check-repository.js';
import { findDamagedSnapshots, isolateDamage } from './repair-repository.js';
import type { VerificationRecords } from './verification-records.js';

/** Takes one repository through the states of `RepositoryDamage`. */
export class DamageRepair {
  constructor(
    private readonly repository: Repository,
    private readonly records: VerificationRecords,
    private readonly subjectId: string,
    private readonly clock: Clock,
  ) {}

  get damage(): RepositoryDamage | null {
    return this.records.get(this.subjectId).damage;
  }

  /** Throws if the backup that follows may refer to unreadable data. */
  async prepareBackup(): Promise<void> {
    if (this.damage?.state === 'found') return this.readBack('all');
    // If the destination cannot be read, the backup fails too, and reports why.
    await this.isolate(await checkQuickly(this.repository).catch(() => null), 'structure');
  }

  /** Reads data back. One bad file is rarely alone, so all data is read if there is one. */
  async readBack(share: number | 'all'): Promise<void> {
    await this.isolate(await checkRepository(this.repository, this.damage?.state === 'found' ? 'all' : share), 'all');
  }

  /** Call this after a backup has stored again whatever the sites still have. Returns the snapshots that lack data. */
  async assess(): Promise<Snapshot[]> {
    const { damage, repository } = this;
    if (damage?.state !== 'isolated' && damage?.state !== 'lost') return [];
    const damaged = await findDamagedSnapshots(repository, await repository.restic.snapshots(repository.name));
    const lostBackups = oneLine([...new Set(damaged.map(backupNameOf))].join(', '), 300);
    await this.record({ ...damage, state: damaged.length === 0 ? 'repaired' : 'lost', lostBackups });
    return damaged;
  }

  /** Ends the alarm about repaired damage that was found before this time. */
  async dismiss(beforeMs: number): Promise<void> {
    if (this.damage?.state === 'repaired' && Date.parse(this.damage.foundAt) < beforeMs) await this.record(null);
  }

  private async isolate(findings: Findings | null, depth: 'structure' | 'all'): Promise<void> {
    if (findings !== null) {
      if (findings.hasBadFiles || this.damage === null || this.damage.state === 'repaired') {
        const foundAt = this.clock.now().toISOString();
        await this.record({ state: 'found', foundAt, reason: oneLine(findings.reason, 300), lostBackups: '' });
      }
      await isolateDamage(this.repository, findings, depth);
    }
    if (this.damage?.state === 'found') await this.record({ ...this.damage, state: 'isolated' });
  }

  private record(damage: RepositoryDamage | null): Promise<void> {
    return this.records.update(this.subjectId, { damage });
  }
}
