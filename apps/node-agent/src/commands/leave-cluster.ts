import type { IdentityStore } from '../identity/identity.store.js';
import type { DocumentStore } from '../machine-state/document.store.js';
import type { Failure } from '../machine-state/part.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import type { ReportOutbox } from '../reports/report-outbox.js';
import type { ServiceSupervisor } from '../daemons/service-supervisor.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import type { CommandJournal } from './command-journal.js';

export interface LeaveClusterOptions {
  readonly identity: IdentityStore;
  readonly documents: DocumentStore;
  readonly journal: CommandJournal;
  readonly reconciler: Reconciler;
  readonly services: ServiceSupervisor;
  readonly outbox: ReportOutbox;
  /** Whether another host has the same identity. */
  readonly isCopy: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
}

/** How long to keep trying to send the last outcome before the node forgets the cluster anyway. */
const LAST_OUTCOME_MS = 30_000;
const POLL_MS = 200;

/** Undoes the cluster's changes on this node, then forgets the cluster. Each step can be repeated after a crash. */
export class LeaveCluster {
  constructor(private readonly options: LeaveClusterOptions) {}

  /** Stops services and removes virtual services, addresses and settings. Returns what could not be undone. */
  async undo(): Promise<readonly Failure[]> {
    const { identity, services, reconciler } = this.options;
    await identity.startLeaving();
    await services.stopAll();
    const { failures } = await reconciler.wake();
    return failures;
  }

  /** Waits until the outcome has been sent to the manager, then forgets the cluster. */
  async finish(): Promise<void> {
    const { journal, outbox, clock } = this.options;
    const untilMs = clock.monotonicMs() + LAST_OUTCOME_MS;
    while (journal.undelivered().length > 0 && clock.monotonicMs() < untilMs) {
      outbox.pump();
      await clock.sleep(POLL_MS);
    }
    await this.forget();
  }

  /** Deletes the membership. The host keeps its node ID. */
  async forget(): Promise<void> {
    const { identity, documents, journal, log } = this.options;
    await documents.remove();
    await journal.forgetAll();
    await identity.forget(this.options.isCopy());
    log.info('left the cluster');
  }
}
