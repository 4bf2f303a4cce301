import type { Schemas } from '#libs/api-client';
import type { Machine } from '../../../lab/src/install/machine.js';
import { eventually, expect, expectEqual, waitUnless } from '../../../lab/src/checks/expect.js';
import { findTwoWriters } from '../checks/observations.js';
import { watchRoleAddresses } from '../clients/arp.js';
import type { ArpReply } from '../clients/attempt.js';
import { writeDuring, type Writer } from '../clients/write-during.js';
import { RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';

const POLL_MS = 3000;

/** The two servers, and the visitors who write to their sites. */
export class VisitedPair {
  private readonly arpReplies: ArpReply[] = [];
  private arpWatch: Promise<void> | undefined;

  constructor(
    readonly cluster: WholeCluster,
    private readonly writers: readonly Writer[],
    readonly say: (line: string) => void,
    private readonly watchAddresses = watchRoleAddresses,
  ) {}

  observe(title: string, event: () => Promise<unknown>): Promise<void> {
    this.say(title);
    return this.check(event);
  }

  /** Throws if a write that was confirmed during the event is lost, or if both servers had the address of a role. */
  async check(event: () => Promise<unknown>): Promise<void> {
    await (this.arpWatch ??= this.watchAddresses((reply) => this.arpReplies.push(reply)));
    await writeDuring(event, this.say, this.writers);
    const replies = this.arpReplies.splice(0);
    expect(replies.length > 0, 'No role address replied to ARP, so two writers would go unseen.');
    expectEqual(findTwoWriters(replies), [], 'the addresses that both servers had');
  }

  /** Returns the server that runs the active manager, and then the other. */
  async listActiveFirst(): Promise<[Machine, Machine]> {
    const [first, second] = this.cluster.servers;
    return (await this.cluster.findHolder('manager')) === first ? [first, second] : [second, first];
  }

  /** Waits until every role is active and every visitor can write. If `holder` is given, it must hold every role. */
  async untilServed(holder?: Machine): Promise<void> {
    const isServing = async (): Promise<boolean> => {
      for (const role of await this.cluster.readRoles()) {
        const isInPlace = holder === undefined || role.holder?.name === holder.name;
        waitUnless(role.state === 'active' && isInPlace, `${role.name} is not active there`);
      }
      await this.writeOnce();
      return true;
    };
    await eventually(`${holder?.name ?? 'the pair'} to serve`, RECOVERY_MS, isServing, POLL_MS);
  }

  /** Waits until every visitor can write, and the next failure would be survived. */
  async untilRecovered(): Promise<void> {
    const isAvailable = async (): Promise<boolean> => {
      const { status } = await this.cluster.api.get<Schemas['RedundancyView']>('/redundancy');
      waitUnless(status.reasons.length === 0, status.reasons.join(' '));
      await this.writeOnce();
      return true;
    };
    await eventually('failover to be available', RECOVERY_MS, isAvailable, POLL_MS);
    await this.cluster.untilProtected();
  }

  private async writeOnce(): Promise<void> {
    for (const writer of this.writers) await writer.write(`probe-${Date.now()}`);
  }
}
