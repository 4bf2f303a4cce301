import { z } from 'zod';
import type { PeerStatus, SmsGatewayFile, SmsSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type PeerAddress, PeerConnection } from '#libs/sms-peer';
import type { Outlet, SendOutcome } from '../links/transport.js';
import type { BindPromises } from '../links/bind-promises.js';
import type { KeyedMessage } from '../spool/recent-keys.js';

export interface PeersOptions {
  readonly file: () => SmsGatewayFile;
  readonly promises: BindPromises;
  readonly status: () => PeerStatus;
}

const ANSWER_MS = 5000;
/** After this long, the risk of a duplicate is preferred to a client that waits. */
const SEARCH_MS = 2000;
const promisedIds = z.array(z.string());

const NOT_FOUND = new Error('the gateway does not know the key');

const mayHaveOriginal = (status: PeerStatus, hasJournal: boolean): boolean =>
  status.spooledCount > 0 || !status.hasJournal || !hasJournal;

/** This gateway's connections to the other gateways. */
export class Peers {
  private readonly connections = new Map<string, PeerConnection>();
  private readonly attempts = new Map<string, Promise<PeerConnection>>();
  /** The gateways to which at least one attempt to connect has ended. */
  private readonly triedIds = new Set<string>();
  private readonly reports = new Map<string, Promise<void>>();
  /** The gateways that have reported their status to this process at least once. */
  private readonly heardIds = new Set<string>();
  private isStopped = false;

  constructor(private readonly options: PeersOptions) {}

  /** Sends this gateway's status to each other gateway that has answered the previous one. */
  report(): void {
    for (const [peerId] of this.options.promises.listStatuses()) this.heardIds.add(peerId);
    for (const gateway of this.listOthers()) {
      const { machineId } = gateway;
      if (this.reports.has(machineId)) continue;
      const report = this.reportTo(gateway)
        .catch(() => this.connections.get(machineId)?.close())
        .finally(() => this.reports.delete(machineId));
      this.reports.set(machineId, report);
    }
  }

  listUnreachable(): string[] {
    return this.listOthers()
      .map(({ machineId }) => machineId)
      .filter((peerId) => this.connections.get(peerId)?.isOpen !== true);
  }

  /** Finds another gateway on which the link works. */
  findOutlet(linkId: string): Outlet | null {
    for (const [peerId, { links }] of this.options.promises.listStatuses()) {
      const link = links.find((one) => one.linkId === linkId && one.trouble === null);
      const connection = this.connections.get(peerId);
      if (link === undefined || connection?.isOpen !== true) continue;
      return {
        window: link.window,
        send: async (message, sentPartIds) => {
          if (!connection.isOpen)
            return { kind: 'postponed', reason: 'the gateway with the link is unreachable', isThrottled: false };
          try {
            return (await connection.request({
              verb: 'send',
              linkId,
              message,
              sentPartIds: [...sentPartIds],
            })) as SendOutcome;
          } catch (error) {
            return { kind: 'uncertain', reason: `it was passed to the gateway with the link: ${messageOf(error)}` };
          }
        },
      };
    }
    return null;
  }

  /**
   * Asks the gateways that may know more than the journal for the id of the message that this one repeats. Returns null
   * at once if there are none, which is the normal case.
   */
  findOriginal({ id, accountId, key, to, text }: KeyedMessage, hasJournal: boolean): Promise<string | null> | null {
    const statuses = new Map(this.options.promises.listStatuses());
    const searches: Promise<string>[] = [];
    for (const { machineId: peerId, peer } of this.listOthers()) {
      const status = statuses.get(peerId);
      // A gateway whose reports have stopped is probably dead.
      const isAsked = status === undefined ? !this.heardIds.has(peerId) : mayHaveOriginal(status, hasJournal);
      // Just after the start, clients can be faster than the first connection. Only that attempt is waited for.
      const isUnreachable = this.triedIds.has(peerId) && this.connections.get(peerId)?.isOpen !== true;
      if (!isAsked || isUnreachable || peer === undefined) continue;
      const answer = this.connect({ machineId: peerId, ...peer }).then((connection) =>
        connection.request({ verb: 'find-original', message: { id, accountId, key, to, text } }),
      );
      searches.push(answer.then((found) => (typeof found === 'string' ? found : Promise.reject(NOT_FOUND))));
    }
    if (searches.length === 0) return null;
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, SEARCH_MS, null);
      void Promise.any(searches)
        .then(resolve, () => resolve(null))
        .finally(() => clearTimeout(timer));
    });
  }

  stop(): void {
    this.isStopped = true;
    for (const connection of this.connections.values()) connection.close();
  }

  private listOthers(): SmsSection['gateways'] {
    const { machineId: ownId, section } = this.options.file();
    return section.gateways.filter(({ machineId }) => machineId !== ownId);
  }

  /** Returns the open connection, or joins the attempt that is in progress. */
  private connect(address: PeerAddress): Promise<PeerConnection> {
    const known = this.connections.get(address.machineId);
    if (known?.isOpen === true) return Promise.resolve(known);
    const attempt = this.attempts.get(address.machineId) ?? this.open(address);
    this.attempts.set(address.machineId, attempt);
    return attempt;
  }

  private async open(address: PeerAddress): Promise<PeerConnection> {
    try {
      const connection = await PeerConnection.open(this.options.file(), address);
      this.connections.set(address.machineId, connection);
      if (this.isStopped) connection.close();
      return connection;
    } finally {
      this.attempts.delete(address.machineId);
      this.triedIds.add(address.machineId);
    }
  }

  private async reportTo({ machineId, peer }: SmsSection['gateways'][number]): Promise<void> {
    if (peer === undefined) return;
    const known = this.connections.get(machineId);
    const connection = known?.isOpen === true ? known : await this.connect({ machineId, ...peer });
    const status = this.options.status();
    await this.options.promises.ask(machineId, status.claimedIds, async () =>
      promisedIds.parse(await connection.request({ verb: 'status', status }, ANSWER_MS)),
    );
  }
}
