import { z } from 'zod';
import type { ReplicaPort } from '#libs/host';
import type { Term } from '#libs/redundancy';
import type { DrbdStatus } from '#libs/storage';

const copyRecord = z.object({
  /** The machines whose copy has every acknowledged write. No other one is ever promoted. */
  currentIds: z.array(z.string()),
  /** The replication ends: these stay the only ones. */
  isFinal: z.boolean(),
  /** By which the two kernels know each other. */
  secret: z.string().regex(/^[0-9a-f]{1,60}$/),
  /** Of the first copy, when the replication began. */
  sizeBytes: z.number(),
});
/** What the holder of a store leaves with the arbiter. */
export type CopyRecord = z.infer<typeof copyRecord>;

export const parseRecord = (text: string | null): CopyRecord | null =>
  text === null ? null : copyRecord.parse(JSON.parse(text));

/** `Consistent`: it was up to date when its machine went down, and has not met the peer since. */
export const isPromotable = (status: DrbdStatus | null): boolean =>
  status?.disk === 'UpToDate' || status?.disk === 'Consistent';

/**
 * Keeps one promise for a term: the kernel writes without the partner only after the record has ceased to name it. Steps must come one
 * after the other, so that no question is answered between a look at the partner and its naming.
 */
export class RecordKeeper {
  /** What the arbiter has for certain; null: not known. */
  confirmed: CopyRecord | null = null;

  constructor(
    private readonly drbd: Pick<ReplicaPort, 'status' | 'questions' | 'answer'>,
    private readonly term: Term,
    private readonly ids: { readonly ownId: string; readonly partnerId: string },
    private record: CopyRecord,
  ) {}

  async step(isEnding: boolean): Promise<void> {
    const { drbd, term, ids } = this;
    const [questions, status] = [drbd.questions(), drbd.status()];
    if (status === null || (!status.isPrimary && questions.length === 0)) return;
    const isOwnCurrent = isPromotable(status);
    const isFinal = this.record.isFinal || (isEnding && isOwnCurrent);
    const isAlone = isFinal || (isOwnCurrent && questions.length > 0);
    const currentIds = [
      ...(isOwnCurrent ? [ids.ownId] : []),
      ...(status.peerDisk === 'UpToDate' && !isAlone ? [ids.partnerId] : []),
    ];
    // Without any disk nothing is acknowledged, and the record stays true.
    if (currentIds.length === 0) return;
    this.record = { ...this.record, currentIds, isFinal };
    if (JSON.stringify(this.record) !== JSON.stringify(this.confirmed)) {
      this.confirmed = null;
      await term.writeRecord(JSON.stringify(this.record));
      this.confirmed = this.record;
    }
    term.signal.throwIfAborted();
    for (const question of questions) drbd.answer(question, isOwnCurrent);
  }
}
