import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import {
  backupPartStatus,
  type BackupPartStatus,
  repositoryVerification,
  type RepositoryVerification,
} from '#libs/contracts';
import { RecordFile } from '../../shared/record-file.js';
import type { StateDirectory } from '../../shared/state-directory.js';

const verificationRecord = repositoryVerification.extend({
  /** When the last scheduled verification began. */
  begunAt: z.string().nullable(),
  /** The share of the data that was read back last. */
  share: z.number().nullable(),
  parts: z.array(backupPartStatus),
});
type VerificationRecord = z.infer<typeof verificationRecord>;

const EMPTY: VerificationRecord = {
  checkedAt: null,
  failure: null,
  damage: null,
  revision: null,
  begunAt: null,
  share: null,
  parts: [],
};
const NEW_PART = { backedUpAt: null, verifiedAt: null, attemptedAt: null, failure: null };

/** What this node knows about each repository and about the sites in it, by the id of the store or database service. */
export class VerificationRecords {
  private readonly file: RecordFile<VerificationRecord>;

  constructor(
    directory: Pick<StateDirectory, 'read' | 'write'>,
    name: string,
    private readonly onChange: () => void,
  ) {
    this.file = new RecordFile(directory, name, verificationRecord);
  }

  load(): Promise<void> {
    return this.file.load();
  }

  get(id: string): VerificationRecord {
    return this.file.get(id) ?? EMPTY;
  }

  report(id: string): RepositoryVerification {
    const { checkedAt, failure, damage, revision } = this.get(id);
    return { checkedAt, failure, damage, revision };
  }

  async update(id: string, change: Partial<VerificationRecord>): Promise<void> {
    await this.file.update(id, (record = EMPTY) => ({ ...record, ...change }));
    this.onChange();
  }

  /** Makes the manager ask for the parts again. */
  publish(id: string): Promise<void> {
    return this.update(id, { revision: randomUUID() });
  }

  /** Records an extra backup of some parts. */
  async recordBackup(id: string, keys: readonly string[], at: Date): Promise<void> {
    await this.updateParts(
      id,
      keys.map((key) => ({ key, backedUpAt: at.toISOString() })),
    );
    await this.publish(id);
  }

  /** Changes or adds parts. With `removesOthers`, the parts that are not named are forgotten. */
  updateParts(
    id: string,
    changes: readonly (Partial<BackupPartStatus> & { readonly key: string })[],
    { removesOthers = false } = {},
  ): Promise<void> {
    return this.file.update(id, (record = EMPTY) => {
      const former = new Map(record.parts.map((part) => [part.key, part]));
      const parts = new Map(removesOthers ? [] : former);
      for (const change of changes) parts.set(change.key, { ...NEW_PART, ...former.get(change.key), ...change });
      return { ...record, parts: [...parts.values()] };
    });
  }
}
