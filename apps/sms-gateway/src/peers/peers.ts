import { z } from 'zod';
import type { PeerStatus, SmsGatewayFile, SmsSection } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { PeerConnection } from '#libs/sms-peer';
import type { Outlet, SendOutcome } from '../links/transport.js';
import type { BindPromises } from '../links/bind-promises.js';

export interface PeersOptions {
  readonly file: () => SmsGatewayFile;
  readonly promises: BindPromises;
  readonly status: () => PeerStatus;
}

const ANSWER_MS = 5000;
const promisedIds = z.array(z.string());

/** This gateway's connections to the other gateways. */
export class Peers {
  private readonly connections = new Map<string, PeerConnection>();
  private readonly reports = new Map<string, Promise<void>>();
  private isStopped = false;

  constructor(private readonly options: PeersOptions) {}

  /** Sends this gateway's status to each other gateway that has answered the previous one. */
  report(): void {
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

  stop(): void {
    this.isStopped = true;
    for (const connection of this.connections.values()) connection.close();
  }

  private listOthers(): SmsSection['gateways'] {
    const { machineId: ownId, section } = this.options.file();
    return section.gateways.filter(({ machineId }) => machineId !== ownId);
  }

  private async reportTo({ machineId, peer }: SmsSection['gateways'][number]): Promise<void> {
    if (peer === undefined) return;
    const known = this.connections.get(machineId);
    const connection =
      known?.isOpen === true ? known : await PeerConnection.open(this.options.file(), { machineId, ...peer });
    this.connections.set(machineId, connection);
    if (this.isStopped) connection.close();
    const status = this.options.status();
    await this.options.promises.ask(machineId, status.claimedIds, async () =>
      promisedIds.parse(await connection.request({ verb: 'status', status }, ANSWER_MS)),
    );
  }
}
