import type { ObservedArbiter } from '#libs/contracts';
import { EtcdLeaseStore } from '#libs/etcd';
import { BackgroundProcesses } from '#libs/host';
import type { LeaseStore } from '#libs/redundancy';
import type { ServiceStatus } from '../../services/service-supervisor.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { StateFolder } from '../../shared/state-folder.js';
import { ArbiterPart } from './arbiter.part.js';
import { EtcdServer } from './etcd-server.js';

export interface ArbiterContext {
  readonly folder: StateFolder;
  readonly bootId: string;
  readonly clock: Clock;
  readonly log: Log;
  readonly random: () => number;
  readonly onService: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
  readonly onChange: () => void;
}

/** The etcd that says who holds a writer role, as this machine has a part in it. */
export interface Arbiter {
  readonly part: ArbiterPart;
  readonly store: LeaseStore;
  load(): Promise<void>;
  report(): ObservedArbiter | undefined;
  /** Passes etcd's lead from this machine to a voter that holds no role: a takeover takes twice as long when the leader dies, too. Never rejects. */
  leadElsewhere(holderIds?: readonly string[]): Promise<void>;
}

export function composeArbiter({ folder, bootId, clock, log, random, onService, onChange }: ArbiterContext): Arbiter {
  const server = new EtcdServer({
    folder: new StateFolder(folder.pathOf('arbiter')),
    ...{ processes: new BackgroundProcesses(), bootId, clock, random, onChange: onService },
  });
  const part = new ArbiterPart({ server, clock, log, onChange });
  return {
    part,
    store: new EtcdLeaseStore(() => part.paths()),
    load: () => server.load(),
    report: () => part.report(),
    leadElsewhere: (holderIds = []) => part.leadElsewhere(holderIds),
  };
}
