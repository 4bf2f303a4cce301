import { z } from 'zod';
import type { KeptStore } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { NfsClientsPort } from '#libs/host';
import { NFS_LEASE_SECONDS } from '#libs/storage';
import type { Log } from '../../shared/log.js';

/** What a holder leaves on the store for its successor. The NFS server's own records have only the clients' names. */
const clientNote = z.object({
  holderId: z.string(),
  clients: z.array(z.object({ name: z.string(), address: z.string(), isSilent: z.boolean() })),
});
type ClientNote = z.infer<typeof clientNote>;

/** A former holder whose lease has expired. */
export interface LostHolder {
  readonly machineId: string;
  readonly addresses: readonly string[];
}

export interface DeadClientsOptions {
  readonly clients: NfsClientsPort;
  /** Whether a node answers at none of these addresses. Settles within a fraction of a second. */
  readonly isSilent: (addresses: readonly string[]) => Promise<boolean>;
  readonly log: Pick<Log, 'info' | 'warn'>;
}

/**
 * Keeps dead clients from delaying a failover. After its start, the NFS server opens no file until each former client
 * has reclaimed its locks, or the grace period is over. A client without a record is not waited for, but loses its
 * locks if it returns. So a client counts as dead only if a lease of it has expired and it does not answer now.
 */
export class DeadClients {
  private writtenNote: string | null = null;

  constructor(private readonly options: DeadClientsOptions) {}

  /** Call this regularly on the holder. It writes only when a client has come, gone or fallen silent. */
  async updateNote(store: KeptStore, holderId: string): Promise<void> {
    const clients = this.options.clients.list().map(({ name, address, silentSeconds }) => ({
      name,
      address: canonicalAddress(address),
      isSilent: silentSeconds > NFS_LEASE_SECONDS,
    }));
    const text = JSON.stringify({ holderId, clients } satisfies ClientNote);
    if (text === this.writtenNote || this.options.clients.isInGracePeriod()) return;
    await this.options.clients.writeNote(store.name, text);
    this.writtenNote = text;
  }

  /**
   * Begins to check the former holder while the store is being mounted. Returns the function that deletes the records,
   * which must be called after the mount and before the NFS server starts. It never rejects: an error only leaves the
   * whole grace period.
   */
  prepareDeletion(store: KeptStore, lostHolder: LostHolder | null): () => Promise<void> {
    this.writtenNote = null;
    const deadHolder = this.confirmDeath(store, lostHolder);
    const { clients, log } = this.options;
    const warn = (error: unknown): [] => {
      log.warn("the NFS server's records could not be prepared", { error: messageOf(error) });
      return [];
    };
    return async () => {
      const names = await this.findDeadNames(store, deadHolder).catch(warn);
      if (names.length > 0) log.info('the NFS server need not wait for dead clients', { clients: names.join(', ') });
      await clients.prepareRecords(store.name, names).catch(warn);
    };
  }

  /** Only the addresses that may mount count, because an answer on a replication cable does not let a node reclaim. */
  private async confirmDeath({ clients }: KeptStore, holder: LostHolder | null): Promise<LostHolder | null> {
    const mounting = holder?.addresses.filter((one) => clients.some(({ address }) => address === one)) ?? [];
    return holder !== null && (await this.options.isSilent(mounting)) ? holder : null;
  }

  private async findDeadNames(store: KeptStore, deadHolder: Promise<LostHolder | null>): Promise<string[]> {
    const text = await this.options.clients.readNote(store.name);
    if (text === null) return [];
    const [note, holder] = [clientNote.parse(JSON.parse(text)), await deadHolder];
    const isDead = async ({ address, isSilent }: ClientNote['clients'][number]): Promise<boolean> => {
      // A holder can reach its own NFS server from the floating address.
      if (address === store.floatingAddress) return note.holderId === holder?.machineId;
      return holder?.addresses.includes(address) === true || (isSilent && (await this.options.isSilent([address])));
    };
    const verdicts = await Promise.all(note.clients.map(isDead));
    const living = new Set(note.clients.flatMap(({ name }, index) => (verdicts[index] === true ? [] : [name])));
    return note.clients.map(({ name }) => name).filter((name) => !living.has(name));
  }
}
