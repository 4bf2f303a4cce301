import { Injectable } from '@nestjs/common';
import { addressesResult } from '#libs/contracts';
import { actions, advise, DomainError, messageOf } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import { MachineQuestions } from '../commands/machine-questions.js';
import { Clock } from '../../platform/config/clock.js';
import { isFresh, staleReason } from '../observations/freshness.js';
import { ObservationStore } from '../observations/observation-store.js';
import type { Claim, Heard } from './claims.js';

/**
 * How long to wait for a director's result. The director listens for replies for 0.6 seconds, and the remaining time
 * allows for a busy node.
 */
const PATIENCE_MS = 5000;
const ADDRESSES_AT_ONCE = 256;

interface Holder {
  readonly address: string;
  readonly mac: string;
}

/** Has directors check whether another host on their network segment already uses a new address. */
@Injectable()
export class SegmentQuestions {
  constructor(
    private readonly store: ObservationStore,
    private readonly machines: MachineQuestions,
    private readonly clock: Clock,
  ) {}

  /** Returns the result for each address. Throws `address-in-use` if another host uses one of them. */
  async checkAddresses(actor: Actor, claims: readonly Claim[]): Promise<Map<string, Heard>> {
    const byMachine = [...Map.groupBy(claims, ({ machineId }) => machineId).values()];
    const answers = await Promise.all(byMachine.map((some) => this.checkOnNode(actor, some)));
    const strangers = answers
      .flatMap(({ holders }) => holders)
      .filter(({ address, mac }) => this.isStranger(address, mac));
    if (strangers.length > 0) throw taken(strangers);
    return new Map(answers.flatMap(({ heard }, at) => (byMachine[at] ?? []).map(({ address }) => [address, heard])));
  }

  /** Records the addresses that could not be checked. Their director then checks them before it assigns them. */
  async recordUnasked(tx: EntityManager, heard: ReadonlyMap<string, Heard>): Promise<void> {
    const open = [...heard].filter(([, { isAsked }]) => !isAsked).map(([address]) => address);
    if (open.length === 0) return;
    await tx.query(
      `INSERT INTO unasked_address (address_id) SELECT id FROM address WHERE address = ANY ($1) ON CONFLICT DO NOTHING`,
      [open],
    );
  }

  private async checkOnNode(actor: Actor, claims: readonly Claim[]): Promise<{ heard: Heard; holders: Holder[] }> {
    const [first] = claims;
    const reason = first === undefined ? 'there is no address to check' : this.whyNot(first);
    if (first === undefined || reason !== null) return { heard: unasked(reason ?? ''), holders: [] };
    try {
      const holders: Holder[] = [];
      for (let at = 0; at < claims.length; at += ADDRESSES_AT_ONCE) {
        holders.push(...(await this.command(actor, first, claims.slice(at, at + ADDRESSES_AT_ONCE))));
      }
      return { heard: { isAsked: true }, holders };
    } catch (error) {
      return { heard: unasked(messageOf(error)), holders: [] };
    }
  }

  private whyNot({ machineId, machineName }: Claim): string | null {
    const observation = this.store.getLatest(machineId);
    return isFresh(observation, this.clock.now()) ? null : staleReason(machineName, observation, this.clock.now());
  }

  private async command(actor: Actor, { machineId, machineName }: Claim, claims: readonly Claim[]): Promise<Holder[]> {
    const addresses = claims.map(({ address }) => address);
    const what = addresses.length === 1 ? (addresses[0] ?? '') : `${addresses.length} addresses`;
    const result = await this.machines.queryNode(actor, {
      machineId,
      machineName,
      type: 'addresses.ask',
      payload: { addresses },
      patienceMs: PATIENCE_MS,
      kind: 'address.ask',
      title: `Check the network segment of ${machineName} for ${what}`,
      step: `Check whether another host uses ${what}`,
    });
    return addressesResult
      .parse(result)
      .answers.flatMap(({ address, holder }) => (holder === null ? [] : [{ address, mac: holder }]));
  }

  /**
   * Whether a reply from this MAC address means that the IP address is taken. A reply from a cluster node counts only
   * if the address is the node's own. It does not count if the node holds, or used to hold, the address for the
   * cluster.
   */
  private isStranger(address: string, mac: string): boolean {
    const own = this.store.everyReport().find(({ addresses }) => addresses.some((one) => one.mac === mac));
    return (
      own === undefined || own.addresses.some((one) => one.address === address && !one.managed && one.device !== 'lo')
    );
  }
}

const unasked = (reason: string): Heard => ({ isAsked: false, reason });

function taken(strangers: readonly Holder[]): DomainError {
  const list = strangers.map(({ address, mac }) => `${address} (${mac})`).join(', ');
  const [first, ...others] = strangers;
  const said = `Another host on the network segment already uses ${first?.address ?? ''} (MAC ${first?.mac ?? ''}).`;
  const advice = advise`Choose another address, or remove it from that host. You can find the MAC in your switches or with "ip neighbour". If this is a false positive, such as a router that answers for every address, ${actions.repeatWith('insistOnAddresses')}.`;
  return new DomainError(
    'address-in-use',
    others.length === 0 ? said : `Other hosts on the network segment already use ${list}.`,
    advice,
  );
}
