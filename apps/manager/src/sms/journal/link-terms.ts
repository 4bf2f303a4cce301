import type pg from 'pg';
import { messageOf } from '#libs/errors';
import type { Entry, LeaseStore } from '#libs/redundancy';

/** Resolves to null if the cluster has no arbiter. */
export type FindArbiter = () => Promise<{ readonly id: string; readonly store: LeaseStore } | null>;

interface Holding {
  readonly linkId: string;
  readonly machineId: string;
}

/** If both `term` and `refusal` are absent, no arbiter is involved. */
interface Verdict {
  readonly term?: { readonly epoch: number; readonly forMs: number };
  readonly refusal?: string;
  /** The refusal only means that the arbiter has not answered yet. */
  readonly isPending?: boolean;
}

const PREFIX = 'sms-links/';
/**
 * The duration of a link's lease at the arbiter. It is longer than an arbiter election or a change of network path
 * takes. The length delays nothing in normal operation, because only a different journal ever has to wait for the lease
 * to expire.
 */
const LEASE_SECONDS = 10;
/**
 * How long a gateway may rely on a confirmed lease. This is shorter than the lease, to allow for clock drift and for
 * the time that a gateway needs to close its binds.
 */
const TRUSTED_MS = 9000;

const RECORD = `INSERT INTO sms.link_term AS known (link_id, arbiter_id, epoch) VALUES ($1, $2, $3)
  ON CONFLICT (link_id) DO UPDATE SET arbiter_id = $2, epoch = $3 WHERE known.epoch < $3 OR known.arbiter_id <> $2`;

/**
 * Takes a lease at the arbiter for each link that the journal has granted to a gateway. The journal's own lease is a
 * database row, which cannot stop a second manager with a copy of the database from granting the same link. The arbiter
 * can prevent that. Both leases are held together, so links stay protected while an arbiter is added or removed.
 */
export class LinkTerms {
  /**
   * The arbiter's ID, which is set once the arbiter has first responded. From then on, this journal, and any journal
   * that inherits its database, needs the arbiter's confirmation to grant a link.
   */
  private arbiterId: string | null = null;
  private lease: { readonly id: string; untilMs: number } | null = null;
  private readonly terms = new Map<string, { readonly machineId: string; readonly epoch: number }>();
  private readonly refusals = new Map<string, string>();
  private arbiterError: string | null = null;
  private renewing: Promise<void> | null = null;

  constructor(
    private readonly pool: pg.Pool,
    private readonly findArbiter: FindArbiter,
    private readonly complain: (complaint: string) => void,
  ) {}

  async load(): Promise<void> {
    const { rows } = await this.pool.query<{ id: string }>('SELECT arbiter_id AS id FROM sms.link_term LIMIT 1');
    this.arbiterId = rows[0]?.id ?? null;
  }

  verdictOn({ linkId, machineId }: Holding): Verdict {
    if (this.arbiterId === null) return {};
    const term = this.terms.get(linkId);
    const forMs = Math.floor((this.lease?.untilMs ?? 0) - performance.now());
    if (term?.machineId === machineId && forMs > 0) return { term: { epoch: term.epoch, forMs } };
    const refusal = this.arbiterError ?? this.refusals.get(linkId);
    return refusal === undefined
      ? { refusal: 'the arbiter has not confirmed the lease yet', isPending: true }
      : { refusal };
  }

  /** Whether a gateway that presents this epoch may claim messages for the link. */
  admits(holding: Holding, epoch: number): boolean {
    return this.arbiterId === null || this.verdictOn(holding).term?.epoch === epoch;
  }

  /** Renews the lease, and attaches exactly these links to it. Never rejects. */
  renewTerms(holdings: readonly Holding[]): Promise<void> {
    if (holdings.length === 0 && this.terms.size === 0) return Promise.resolve();
    this.renewing ??= this.syncTerms(holdings)
      .then(() => void (this.arbiterError = null))
      .catch((error: unknown) => {
        this.arbiterError = `the arbiter is unreachable: ${messageOf(error)}`.replace(/\p{Cc}+/gu, ' ').slice(0, 300);
        this.complain(this.arbiterError);
      })
      .finally(() => (this.renewing = null));
    return this.renewing;
  }

  private async syncTerms(holdings: readonly Holding[]): Promise<void> {
    const arbiter = await this.findArbiter();
    if (this.arbiterId !== null && this.arbiterId !== arbiter?.id) await this.forget();
    if (arbiter === null) return;
    const { id, store } = arbiter;
    const leaseId = await this.renew(store);
    const open = holdings.filter(({ linkId, machineId }) => this.terms.get(linkId)?.machineId !== machineId);
    const over = [...this.terms.keys()].filter((linkId) => holdings.every((one) => one.linkId !== linkId));
    const entries = open.length + over.length === 0 ? [] : await store.read(PREFIX);
    const write = (linkId: string, value: string | null): Promise<number | null> => {
      this.terms.delete(linkId);
      return writeOwn(store, entries, { key: PREFIX + linkId, value, leaseId });
    };
    for (const linkId of over) await write(linkId, null);
    for (const holding of open) await this.record(id, holding, await write(holding.linkId, holding.machineId));
    this.arbiterId = id;
  }

  private async record(arbiterId: string, { linkId, machineId }: Holding, epoch: number | null): Promise<void> {
    if (epoch === null) {
      this.refusals.set(
        linkId,
        'another manager, or this one before its restart, still holds the lease at the arbiter',
      );
    } else if ((await this.pool.query(RECORD, [linkId, arbiterId, epoch])).rowCount === 0) {
      this.refusals.set(linkId, 'the arbiter has lost data: its epoch is older than one that the journal has seen');
    } else {
      this.refusals.delete(linkId);
      this.terms.set(linkId, { machineId, epoch });
    }
  }

  private async renew(store: LeaseStore): Promise<string> {
    const untilMs = performance.now() + TRUSTED_MS;
    if (this.lease !== null && (await store.renew(this.lease.id))) this.lease.untilMs = untilMs;
    else {
      this.terms.clear();
      this.lease = { id: await store.grant(LEASE_SECONDS), untilMs };
    }
    return this.lease.id;
  }

  private async forget(): Promise<void> {
    await this.pool.query('DELETE FROM sms.link_term');
    [this.arbiterId, this.lease] = [null, null];
    this.terms.clear();
  }
}

/** Returns the revision of the write, which is the new epoch, or null if the key belongs to another lease. */
async function writeOwn(
  store: LeaseStore,
  entries: readonly Entry[],
  write: { readonly key: string; readonly value: string | null; readonly leaseId: string },
): Promise<number | null> {
  const present = entries.find(({ key }) => key === write.key);
  if (present !== undefined && present.leaseId !== write.leaseId) return null;
  return store.commit([{ key: write.key, createRevision: present?.createRevision ?? 0 }], [write]);
}
