import type { JournalAnswer, JournalReply, JournalRequest, ObservedSmsGateway } from '#libs/contracts';
import type { OpenEpoch } from './gateway-epochs.js';
import { rightfulHolder, type Wish } from './leases.js';

type Beat = Extract<JournalRequest, { verb: 'beat' }>;
type News = Extract<JournalReply, { news: string }>['news'];

/** A gateway whose epoch is open, connected or not. */
export interface GatewaySession extends OpenEpoch {
  heardMs: number;
  /** Sends a notification to the gateway. Null while the gateway is not connected. */
  notify: ((news: News) => void) | null;
  status: ObservedSmsGateway | null;
  /** By link id, the gateway's rank for each link that it is ready to hold, and since when it has been ready. */
  wishes: ReadonlyMap<string, Wish>;
  readonly announced: Set<News>;
  /** While true, requests that need an open epoch are refused. */
  isEnding: boolean;
  readonly running: Set<Promise<unknown>>;
}

/**
 * Tracks what the gateways report: which are present, which links each is ready to hold, and the state of those links.
 */
export class GatewaySessions {
  private readonly sessions = new Map<string, GatewaySession>();

  open({ machineId, epoch }: OpenEpoch, heardMs: number, notify: GatewaySession['notify']): GatewaySession {
    const known = this.sessions.get(machineId);
    const session: GatewaySession =
      known?.epoch === epoch
        ? known
        : {
            machineId,
            epoch,
            heardMs,
            notify,
            status: null,
            wishes: new Map(),
            announced: new Set(),
            isEnding: false,
            running: new Set(),
          };
    Object.assign(session, { heardMs, notify });
    session.announced.clear();
    this.sessions.set(machineId, session);
    return session;
  }

  end({ machineId, epoch }: OpenEpoch): void {
    if (this.sessions.get(machineId)?.epoch === epoch) this.sessions.delete(machineId);
  }

  get(machineId: string): GatewaySession | undefined {
    return this.sessions.get(machineId);
  }

  list(): GatewaySession[] {
    return [...this.sessions.values()];
  }

  /**
   * Notifies each gateway at most once until it has fetched the work. `only` limits this to the given nodes; null means
   * all.
   */
  announce(news: News, only: ReadonlySet<string> | null = null): void {
    for (const { machineId, notify, announced } of this.sessions.values()) {
      if (notify === null || announced.has(news) || only?.has(machineId) === false) continue;
      announced.add(news);
      notify(news);
    }
  }

  applyHeartbeat(session: GatewaySession, { status, wishes }: Beat, nowMs: number): void {
    session.status = status;
    session.wishes = new Map(
      wishes.map(({ linkId, place }) => {
        const sinceMs = session.wishes.get(linkId)?.sinceMs ?? nowMs;
        return [linkId, { machineId: session.machineId, place, sinceMs }];
      }),
    );
  }

  chooseHolder(linkId: string, holder: string | null, nowMs: number): string | null {
    const wishes = this.list().flatMap((session) => session.wishes.get(linkId) ?? []);
    return rightfulHolder(wishes, holder, nowMs);
  }

  /** Sums the binds or the demand of each account over all other gateways. */
  sumOnOtherGateways(machineId: string, what: 'binds' | 'demand'): JournalAnswer<'beat'>['binds'] {
    const counts = new Map<string, number>();
    for (const session of this.sessions.values()) {
      if (session.machineId === machineId) continue;
      for (const { accountId, count } of session.status?.[what] ?? []) {
        counts.set(accountId, (counts.get(accountId) ?? 0) + count);
      }
    }
    return [...counts].map(([id, count]) => ({ id, count }));
  }

  /**
   * Returns the state of each link as reported by its holder. A link without a lease is reported by the gateways on
   * which it works.
   */
  linksOnOtherGateways(machineId: string, holderOf: (linkId: string) => string | null): JournalAnswer<'beat'>['links'] {
    return this.list().flatMap((session) =>
      session.machineId === machineId
        ? []
        : (session.status?.links ?? []).flatMap(({ id, state, detail, queued, inFlight }) =>
            holderOf(id) === session.machineId || (holderOf(id) === null && state === 'connected')
              ? [
                  {
                    linkId: id,
                    trouble: state === 'connected' ? null : detail,
                    outstanding: queued + inFlight,
                    ...((state === 'connecting' || state === 'standby') && { isConnecting: true }),
                  },
                ]
              : [],
          ),
    );
  }
}
