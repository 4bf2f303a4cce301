import { OwnerConflict } from '#libs/errors';

interface MailboxJob {
  readonly kind: 'import' | 'erase';
  readonly siteId: string;
  readonly addresses: readonly string[];
}

/** Keeps imports and erasures of a mailbox apart. An import would refill an erased mailbox for its next user. */
export class MailboxJobs {
  private readonly running = new Set<MailboxJob>();

  async run<T>(job: MailboxJob, work: () => Promise<T>): Promise<T> {
    for (const other of this.running) {
      if (other.kind === job.kind || other.siteId !== job.siteId) continue;
      const address = job.addresses.find((one) => other.addresses.includes(one));
      if (address === undefined) continue;
      const cause = other.kind === 'import' ? 'Mail is still being copied into' : 'Mail is still being erased from';
      throw new OwnerConflict(`${cause} ${address}. Try again when that has ended.`);
    }
    this.running.add(job);
    try {
      return await work();
    } finally {
      this.running.delete(job);
    }
  }
}
