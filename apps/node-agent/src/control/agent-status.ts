import { VERSION } from '#libs/config';
import type { RestartNeeded } from '#libs/contracts';
import type { IdentityStore } from '../identity/identity.store.js';
import type { CopyCheck } from '../identity/copy-check.js';
import type { DocumentStore } from '../machine-state/document.store.js';
import type { Failure } from '../machine-state/part.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import type { QueueConnection, QueueStatus } from '../queue/queue-connection.js';
import type { Storage, StoreStatus } from '../storage/compose-storage.js';
import type { Listeners } from '../shared/listeners.js';
import type { ServiceSupervisor } from '../daemons/service-supervisor.js';
import type { ServiceStatus } from '../daemons/supervised-program.js';

/** What `directorate-agent status` shows. */
export interface AgentStatus {
  readonly version: string;
  readonly pid: number | null;
  readonly nodeId: string;
  readonly member: {
    readonly clusterName: string;
    readonly clusterId: string;
    readonly machineName: string;
    readonly machineId: string;
    readonly managers: readonly string[];
    readonly isLeaving: boolean;
  } | null;
  readonly epoch: number;
  readonly documentRevision: number | null;
  readonly appliedRevision: number | null;
  readonly queue: QueueStatus | null;
  readonly failures: readonly Failure[];
  readonly services: readonly ServiceStatus[];
  /** Stores that the node serves or mounts. Absent if the agent is not running. */
  readonly stores?: readonly StoreStatus[];
  /** The missing voters and the way out. Present only while this node reaches no majority of the voters. */
  readonly lostMajority?: string;
  /** Updated programs that still run their old code. Absent if the agent is not running. */
  readonly restartsNeeded?: readonly RestartNeeded[];
}

/** The status according to the state directory alone, for when the agent is not running. */
export function storedStatus(identity: IdentityStore, documents: DocumentStore): AgentStatus {
  const { nodeId, epoch, member } = identity.get();
  return {
    version: VERSION,
    pid: null,
    nodeId,
    member:
      member === null
        ? null
        : {
            clusterName: member.clusterName,
            clusterId: member.clusterId,
            machineName: member.machineName,
            machineId: member.machineId,
            managers: member.endpoints.addresses,
            isLeaving: member.isLeaving,
          },
    epoch,
    documentRevision: documents.current()?.revision ?? null,
    appliedRevision: null,
    queue: null,
    failures: [],
    services: [],
  };
}

export interface RunningParts {
  readonly identity: IdentityStore;
  readonly copyCheck: CopyCheck;
  readonly documents: DocumentStore;
  readonly reconciler: Reconciler;
  readonly queue: QueueConnection;
  readonly services: ServiceSupervisor;
  readonly storage: Pick<Storage, 'status'>;
  readonly listeners: Listeners;
  readonly lostMajority: () => string | null;
  readonly restartsNeeded: readonly RestartNeeded[];
}

export function runningStatus(parts: RunningParts): AgentStatus {
  const { appliedRevision, failures, serviceFailures } = parts.reconciler.state();
  const lostMajority = parts.lostMajority();
  return {
    ...storedStatus(parts.identity, parts.documents),
    pid: process.pid,
    appliedRevision,
    queue: parts.queue.status(),
    failures: [...parts.listeners.failures(), ...parts.copyCheck.failures(), ...failures, ...serviceFailures],
    services: parts.services.status(),
    stores: parts.storage.status(),
    restartsNeeded: parts.restartsNeeded,
    ...(lostMajority === null ? {} : { lostMajority }),
  };
}
