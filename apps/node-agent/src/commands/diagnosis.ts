import { VERSION } from '#libs/config';
import type { IpvsService } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { Host } from '#libs/host';
import type { ServiceSupervisor } from '../daemons/service-supervisor.js';
import type { IdentityStore } from '../identity/identity.store.js';
import type { DocumentStore } from '../machine-state/document.store.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import type { MachineFacts } from '../machine/machine-facts.js';
import type { QueueStatus } from '../queue/queue-connection.js';
import type { Clock } from '../shared/clock.js';

export interface DiagnosisOptions {
  readonly host: Host;
  readonly machine: MachineFacts;
  readonly identity: IdentityStore;
  readonly documents: DocumentStore;
  readonly reconciler: Reconciler;
  readonly ipvsTable: () => readonly IpvsService[];
  readonly services: ServiceSupervisor;
  readonly queue: () => QueueStatus;
  readonly clock: Clock;
}

/** Maximum entries per list in a diagnosis. Further entries are only counted. */
const MAX_ENTRIES = 200;

/** Collects information for remote troubleshooting. It contains no secrets. */
export class Diagnosis {
  constructor(private readonly options: DiagnosisOptions) {}

  async collect(): Promise<unknown> {
    const { host, machine, identity, documents, reconciler, ipvsTable, services, queue, clock } = this.options;
    const member = identity.member();
    const document = documents.current();
    const state = reconciler.state();
    const network = await host.network.observe([]).catch((error: unknown) => ({ fault: messageOf(error) }));
    return {
      at: clock.now().toISOString(),
      agent: { version: VERSION, node: process.version, pid: process.pid, memory: process.memoryUsage.rss() },
      machine,
      member:
        member === null
          ? null
          : { clusterId: member.clusterId, machineId: member.machineId, endpoints: member.endpoints },
      epoch: identity.get().epoch,
      queue: queue(),
      document:
        document === null ? null : { revision: document.revision, epoch: document.epoch, roles: document.roles },
      reconciler: { ...state, steps: capped(state.steps), failures: capped(state.failures) },
      ipvs: capped(ipvsTable()),
      network:
        'fault' in network
          ? network
          : { ...network, addresses: capped(network.addresses), rules: capped(network.rules) },
      services: services.status(),
    };
  }
}

function capped<T>(list: readonly T[]): { readonly total: number; readonly first: readonly T[] } {
  return { total: list.length, first: list.slice(0, MAX_ENTRIES) };
}
