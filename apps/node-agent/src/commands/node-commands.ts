import type { CertificateRenewal } from '../identity/certificate-renewal.js';
import type { IdentityStore } from '../identity/identity.store.js';
import { UnfitCertificate } from '../identity/own-certificate.js';
import type { DocumentStore } from '../machine-state/document.store.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import type { Reporter } from '../reports/reporter.js';
import { CommandFailed, CommandRefused } from '../shared/command-errors.js';
import { Mutex } from '../shared/mutex.js';
import { applyDocument } from './apply-document.js';
import type { CommandHandlers } from './command-handlers.js';
import type { Diagnosis } from './diagnosis.js';
import { installPackages, type PackageParts } from './install-packages.js';
import type { LeaveCluster } from './leave-cluster.js';
import type { SystemCommands } from './system-commands.js';
import type { PendingEffects } from '../machine-state/pending-effects.js';

export interface NodeCommandParts {
  readonly identity: IdentityStore;
  readonly renewal: CertificateRenewal;
  readonly documents: DocumentStore;
  readonly reconciler: Reconciler;
  readonly effects: PendingEffects;
  readonly reporter: Pick<Reporter, 'wake'>;
  readonly diagnosis: Diagnosis;
  readonly leaveCluster: LeaveCluster;
  readonly packages: PackageParts;
  readonly system: SystemCommands;
}

/** The handlers of the commands that concern the node as a whole. Each feature declares its own. */
export function nodeCommands(parts: NodeCommandParts) {
  // A second installation would fail, because the unit of the first one exists.
  const installing = new Mutex();
  return {
    'machine-state.apply': async ({ state: sent, edits }, context) => {
      const member = parts.identity.member();
      if (sent.machineId !== member?.machineId || sent.clusterId !== member.clusterId) {
        throw new CommandRefused('foreign-machine', 'The document is for another node');
      }
      if (member.isLeaving) throw new CommandRefused('leaving', 'The node is leaving the cluster');
      const state = parts.documents.complete(sent, edits);
      const before = parts.documents.current();
      await parts.documents.accept(state, context.origin);
      context.progress(30, 'the document is stored');
      return applyDocument(parts, before, state, () => context.releaseJob?.());
    },
    'diagnosis.collect': () => parts.diagnosis.collect(),
    'manager.moved': async ({ endpoints }) => {
      if (await parts.identity.moveManager(endpoints)) return { sequence: endpoints.sequence };
      throw new CommandRefused('superseded', 'This node already has a newer address of the manager');
    },
    'certificate.install': async (certificate) => {
      try {
        return await parts.renewal.install(certificate);
      } catch (error) {
        if (!(error instanceof UnfitCertificate)) throw error;
        throw new CommandRefused('invalid-input', `${error.message}. ${error.hint}`);
      } finally {
        parts.reporter.wake();
      }
    },
    'node.reboot': (order) => parts.system.reboot(order),
    'node.upgrade': (order) => parts.system.upgrade(order),
    'packages.install': (order) =>
      installing.run(() => installPackages(parts.packages, order)).finally(() => parts.reporter.wake()),

    'node.leave': async (_payload, context) => {
      context.progress(10, "undoing the cluster's changes");
      const failures = await parts.leaveCluster.undo();
      const [failure] = failures;
      if (failure === undefined) return { undone: true };
      throw new CommandFailed('undo-failed', `${failure.subject}: ${failure.message}`, { failures });
    },
  } satisfies Partial<CommandHandlers>;
}
