import { Injectable } from '@nestjs/common';
import { type CommandPayload, NETWORK_CONFIRM_SECONDS, type NetworkChange, networkResult } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { DomainError, messageOf } from '#libs/errors';
import { NO_NETWORK_SETTINGS } from '#libs/net';
import { OVERLAY_DEVICE } from '#libs/net';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh, staleReason } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { AuditService } from '../../records/audit/audit.service.js';
import { isOwnAddress } from '../following/follow-addresses.js';
import { describePath } from '../joining/network-checks.js';
import type { ChangeNodeNetwork, NetworkResultView, NodeNetworkView } from './node-network.dto.js';

const PATIENCE_MS = 20_000;
const TITLES = {
  'network.change': 'Change the network',
  'network.confirm': 'Confirm the network change',
  'network.undo': 'Undo the network change',
} as const;

/** Shows and changes a node's own addresses and bonds. The node stores them, and rolls unconfirmed changes back. */
@Injectable()
export class NodeNetwork {
  constructor(
    private readonly machines: MachineRepository,
    private readonly observations: ObservationStore,
    private readonly cluster: ClusterViewReader,
    private readonly questions: MachineQuestions,
    private readonly audit: AuditService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async view(id: string): Promise<NodeNetworkView> {
    const { name, facts } = await this.machines.get(id);
    const report = this.observations.getLatest(id)?.report;
    return {
      ...(report?.networkSettings ?? { confirmed: NO_NETWORK_SETTINGS, pending: null }),
      addresses: (report?.addresses ?? [])
        .filter((one) => !one.managed && one.device !== OVERLAY_DEVICE && isOwnAddress(one))
        .map(({ device, address, prefixLength }) => ({ device, address, prefixLength })),
      paths: (facts?.networkPaths ?? []).map((path) => ({
        address: path.address,
        directorAddress: path.directorAddress,
        kind: path.kind,
        description: describePath(path),
      })),
      obstacle: this.findObstacle(id, name),
    };
  }

  async change(actor: Actor, id: string, input: ChangeNodeNetwork, dryRun: boolean): Promise<NetworkResultView> {
    const { change, confirmWithinSeconds = NETWORK_CONFIRM_SECONDS.default } = input;
    if (Object.values(change).flat().length === 0)
      throw invalidInput([{ pointer: '/change', message: 'must add or remove an address or a bond' }]);
    await this.assertAddressesFree(id, change);
    const until = new Date(this.clock.now().getTime() + PATIENCE_MS).toISOString();
    return this.send(actor, id, 'network.change', { change, confirmWithinSeconds, dryRun, until }, dryRun);
  }

  confirm(actor: Actor, id: string): Promise<NetworkResultView> {
    return this.send(actor, id, 'network.confirm', {});
  }

  undo(actor: Actor, id: string): Promise<NetworkResultView> {
    return this.send(actor, id, 'network.undo', {});
  }

  private findObstacle(id: string, name: string): string | null {
    const [seen, now] = [this.observations.getLatest(id), this.clock.now()];
    return isFresh(seen, now) ? null : staleReason(name, seen, now);
  }

  /** The node probes for new addresses too, but it cannot find those of a node that is down. */
  private async assertAddressesFree(
    id: string,
    { addAddresses = [], removeAddresses = [] }: NetworkChange,
  ): Promise<void> {
    const { machines, virtualIps, nodeAddresses = [], quorumIp } = await this.cluster.context(this.transactor.reader);
    const held = this.observations.everyReport().flatMap(({ addresses }) => addresses.filter(({ managed }) => managed));
    const cluster = {
      name: 'the cluster',
      addresses: [...virtualIps, ...held, ...(quorumIp === null ? [] : [quorumIp])],
    };
    const served = nodeAddresses.find(({ address }) => removeAddresses.map(canonicalAddress).includes(address));
    // With a replacement, the services follow the node to its new address.
    if (served !== undefined && addAddresses.length === 0)
      throw new DomainError('address-in-use', `Services are offered at ${served.address}.`, {
        hint: "Remove it from the cluster's addresses first.",
      });
    const others = machines.filter((machine) => machine.id !== id);
    for (const text of [...addAddresses.map(({ address }) => address), ...removeAddresses]) {
      const owners = removeAddresses.includes(text) ? [cluster] : [cluster, ...others];
      const owner = owners.find(({ addresses }) => addresses.some(({ address }) => address === canonicalAddress(text)));
      if (owner !== undefined) throw new DomainError('address-in-use', `${text} is an address of ${owner.name}.`);
    }
  }

  private async send<T extends keyof typeof TITLES>(
    actor: Actor,
    id: string,
    type: T,
    payload: CommandPayload<T>,
    dryRun = false,
  ): Promise<NetworkResultView> {
    const { name } = await this.machines.get(id);
    const obstacle = this.findObstacle(id, name);
    if (obstacle !== null) throw new DomainError('conflict', obstacle);
    const step = dryRun ? 'Plan a network change' : TITLES[type];
    const question = {
      machineId: id,
      machineName: name,
      type,
      payload,
      kind: type,
      title: `${step} of ${name}`,
      step,
      patienceMs: PATIENCE_MS,
    };
    let result = 'conflict';
    try {
      const answer = networkResult.parse(await this.questions.queryNode(actor, question));
      result = 'succeeded';
      return answer;
    } catch (error) {
      throw new DomainError('conflict', messageOf(error), { hint: 'The node keeps only confirmed changes.' });
    } finally {
      // A change that cuts the node off gets no answer, but must be on record.
      const record = {
        actor,
        action: type,
        subject: { type: 'node', id, name },
        before: null,
        after: payload,
        result,
        operationId: null,
      };
      if (!dryRun) await this.transactor.run((tx) => this.audit.append(tx, record));
    }
  }
}
