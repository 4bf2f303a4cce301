import type { SyncDaemon } from '#libs/contracts';
import type { IpvsDriver, IpvsTable, VirtualServiceKey } from '#libs/domain';
import type {
  ConnectionFilter,
  IpvsConnection,
  IpvsCounters,
  IpvsStep,
  IpvsTimeouts,
  Listing,
  ServerUsage,
} from '#libs/ipvs';

/**
 * The result of applying steps. `failures` lists the steps that the kernel rejected. Later steps were still tried,
 * unless they depended on a rejected step.
 */
export interface IpvsApplyResult {
  readonly applied: number;
  readonly failures: readonly { readonly step: IpvsStep; readonly message: string }[];
}

export interface IpvsStatistics {
  readonly counters: Listing<IpvsCounters>;
  readonly usage: Listing<ServerUsage>;
}

export interface IpvsInfo {
  readonly driver: IpvsDriver;
  /** The IPVS version as the kernel prints it, such as `1.2.1`. */
  readonly version: string;
  readonly connectionTableSize: number;
}

/** The features of the running kernel. Query them only once, because that may load modules. */
export interface IpvsCapabilities {
  readonly tunnelTypes: readonly string[];
  readonly persistenceEngines: readonly string[];
  /** Names of `net.ipv4.vs.*`, without the prefix. */
  readonly settings: readonly string[];
}

/**
 * The kernel's IPVS. To change one weight, plan only that service against the last known table (`planTable([wanted],
 * [present], …)`) and `apply` the step. The whole table only needs to be read occasionally, to detect drift.
 */
export interface IpvsPort {
  /** With netlink, entries that have not changed since the last read are returned as the same objects. */
  table(): Promise<IpvsTable>;
  statistics(): Promise<IpvsStatistics>;
  /** Runs the steps in order; never throws for a refused step. */
  apply(steps: readonly IpvsStep[]): Promise<IpvsApplyResult>;
  /** Schedulers that the running kernel has, loaded or loadable. */
  schedulers(): Promise<readonly string[]>;
  /** Resets the counters of one service and its servers, or of all services if null. */
  zero(service: VirtualServiceKey | null): Promise<void>;
  timeouts(): Promise<IpvsTimeouts>;
  setTimeouts(timeouts: IpvsTimeouts): Promise<void>;
  /** Returns the running connection sync daemons, with the kernel's defaults filled in. */
  daemons(): Promise<readonly SyncDaemon[]>;
  startDaemon(daemon: SyncDaemon): Promise<void>;
  stopDaemon(state: SyncDaemon['state']): Promise<void>;
  /** Returns at most `limit` entries of the connection table, including persistence templates. */
  connections(filter: ConnectionFilter, limit: number): Promise<readonly IpvsConnection[]>;
  info(): Promise<IpvsInfo>;
  /** Values of `net.ipv4.vs.*` by name without the prefix. */
  settings(): Promise<Readonly<Record<string, string>>>;
  setSetting(name: string, value: string): Promise<void>;
  capabilities(): Promise<IpvsCapabilities>;
}
