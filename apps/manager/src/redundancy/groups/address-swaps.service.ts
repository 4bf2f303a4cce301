import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { DomainError, messageOf } from '#libs/errors';
import type { Change } from '../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { moveMentions, moveServers } from '../../nodes/following/moved-addresses.js';
import { NodeNetwork } from '../../nodes/network/node-network.service.js';
import { type Actor, mayDo } from '../../platform/actor/actor.js';
import { type AddressSwap, findSwap, toNetworkChange } from './address-swap.js';
import { GroupViews } from './group-views.js';
import type { IdentityInput } from './group.dto.js';
import type { RedundancyGroupEntity as Row } from './group.entity.js';

/** A node that has lost the manager returns to its old address after this time. */
const ROLLBACK_SECONDS = 40;
const REPORT_WAIT_MS = 15_000;
const POLL_MS = 200;

/** Turns the address of a running server into the alias of its identity, and gives the server a new one. */
@Injectable()
export class AddressSwaps {
  constructor(
    private readonly network: NodeNetwork,
    private readonly machines: MachineRepository,
    private readonly changes: ChangesService,
    private readonly views: GroupViews,
  ) {}

  async find(identities: readonly IdentityInput[], newAddress: string): Promise<AddressSwap> {
    const regulars = identities.map(async ({ nodeId, addresses: aliases }) => ({
      nodeId,
      aliases,
      ownAddresses: (await this.network.view(nodeId)).addresses,
    }));
    return findSwap(await Promise.all(regulars), newAddress);
  }

  /**
   * Changes the node's address, and then the group. The node's change is confirmed first: if it could still roll back
   * once the group exists, both the node and a standby could have the address.
   */
  async apply(swap: AddressSwap, change: Change<Row>): Promise<ChangeResult<Row>> {
    if (!mayDo(change.actor, 'nodes:write', null))
      throw new DomainError('forbidden', "Changing a node's address needs the scope nodes:write.");
    const rehearsal = await this.rehearse(swap, change);
    if (change.dryRun) return rehearsal;
    await this.replaceAddress(change.actor, swap);
    try {
      return await this.changes.apply(change);
    } catch (refusal) {
      await this.restoreAddress(change.actor, swap, refusal);
      throw refusal;
    }
  }

  /** Tries both changes without making them, so that a mistake does not interrupt the clients. */
  private async rehearse(swap: AddressSwap, change: Change<Row>): Promise<ChangeResult<Row>> {
    const node = await this.machines.get(swap.nodeId);
    const addresses = node.addresses.map((one) => (one.address === swap.from ? { ...one, address: swap.to } : one));
    await this.network.change(change.actor, node.id, { change: toNetworkChange(swap) }, true);
    const result = await this.changes.apply({
      ...change,
      dryRun: true,
      // The node itself still answers at the future alias.
      insistOnAddresses: true,
      work: async (tx) => {
        await this.machines.change(tx, node.id, { addresses });
        const moves = new Map([[swap.from, swap.to]]);
        await moveServers(tx, node.id, moves);
        await moveMentions(tx, moves);
        return change.work(tx);
      },
    });
    const [view] = await this.views.views([result.object]);
    const lack = view?.status.checks.find(({ name, state }) => name === 'services' && state !== 'good');
    if (lack !== undefined) throw new DomainError('conflict', `The identity might not start. ${lack.text}`);
    return result;
  }

  private async replaceAddress(actor: Actor, swap: AddressSwap): Promise<void> {
    const order = { change: toNetworkChange(swap), confirmWithinSeconds: ROLLBACK_SECONDS };
    try {
      await this.network.change(actor, swap.nodeId, order, false);
      await this.waitForReport(swap);
    } catch (error) {
      throw new DomainError('conflict', `The move to ${swap.to} was not confirmed: ${messageOf(error)}`, {
        hint: `The node returns to ${swap.from} within ${ROLLBACK_SECONDS} seconds. Check that your firewalls allow ${swap.to}.`,
      });
    }
    await this.network.confirm(actor, swap.nodeId).catch((error: unknown) => {
      throw new DomainError('conflict', `It is unknown whether the node keeps ${swap.to}: ${messageOf(error)}`, {
        hint: `Check the node's addresses in a minute. If it has ${swap.to}, save the group without a new node address.`,
      });
    });
  }

  private async restoreAddress(actor: Actor, swap: AddressSwap, refusal: unknown): Promise<void> {
    try {
      await this.replaceAddress(actor, { ...swap, from: swap.to, to: swap.from });
    } catch (error) {
      throw new DomainError('conflict', `${messageOf(refusal)} No node has ${swap.from} now. ${messageOf(error)}`, {
        hint: 'Correct the group, and save it again without a new node address.',
      });
    }
  }

  private async waitForReport({ nodeId, from }: AddressSwap): Promise<void> {
    const deadline = performance.now() + REPORT_WAIT_MS;
    while ((await this.machines.get(nodeId)).addresses.some(({ address }) => address === from)) {
      if (performance.now() > deadline) throw new Error('The node did not report its new address.');
      await sleep(POLL_MS);
    }
  }
}
