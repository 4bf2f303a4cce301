import { Injectable } from '@nestjs/common';
import { pairExamination } from '#libs/contracts';
import { isPrivateAddress, reservedPlaceOf } from '#libs/domain';
import { DomainError, messageOf } from '#libs/errors';
import type { ClusterRecord } from '../../fleet/cluster/cluster.js';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import type { SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { SegmentQuestions } from '../../fleet/segment/segment-questions.js';
import { addressInUse } from '../../load-balancing/addresses/taken.js';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { Voters } from '../arbiter/voters.js';
import { RoleSources } from '../sources/role-sources.js';
import type { ManagerPairSpec } from './manager-pair.dto.js';
import { type Examined, pairObstacles } from './pair-obstacles.js';
import { prefixLengthFor } from '../groups/networks.js';
import { findProvider } from '../../fleet/machine-documents/routed-addresses.js';

const PATIENCE_MS = 20_000;

const unfit = (field: keyof ManagerPairSpec, message: string): DomainError =>
  invalidInput([{ pointer: `/spec/${field}`, message }]);

function memberOf(
  { machines }: SectionContext,
  spec: ManagerPairSpec,
  field: 'primaryNodeId' | 'secondaryNodeId',
): ViewedMachine {
  const machine = machines.find(({ id }) => id === spec[field]);
  if (machine === undefined) throw unfit(field, 'is not a member of the cluster');
  if (machine.sections?.includes('managerPair') !== true)
    throw unfit(field, `names ${machine.name}, which has not finished joining`);
  return machine;
}

function prefixLengthOn(node: ViewedMachine, wanted: string): number {
  const prefixLength = prefixLengthFor(wanted, node);
  if (prefixLength === undefined) throw unfit('quorumIp', `is in no network of ${node.name}`);
  const place = reservedPlaceOf(wanted, prefixLength);
  if (place !== null) throw unfit('quorumIp', `is the ${place} address`);
  return prefixLength;
}

/** Checks all requirements of a new pair before anything is changed. */
@Injectable()
export class PairPreflight {
  constructor(
    private readonly transactor: Transactor,
    private readonly view: ClusterViewReader,
    private readonly voters: Voters,
    private readonly roles: RoleSources,
    private readonly questions: MachineQuestions,
    private readonly segment: SegmentQuestions,
  ) {}

  /** Throws if the pair cannot work. Returns the prefix length of the new quorum IP. */
  async check(actor: Actor, cluster: ClusterRecord, spec: ManagerPairSpec): Promise<number> {
    const tx = this.transactor.reader;
    await this.voters.assertPossible(tx);
    const context = await this.view.context(tx);
    const [primary, secondary] = [memberOf(context, spec, 'primaryNodeId'), memberOf(context, spec, 'secondaryNodeId')];
    if (primary === secondary) throw unfit('secondaryNodeId', 'must be a different node from the primary');
    const address = spec.quorumIp;
    const prefixLength = Math.max(prefixLengthOn(primary, address), prefixLengthOn(secondary, address));
    if (cluster.topology === 'two-nic' && !isPrivateAddress(address)) {
      throw unfit('quorumIp', 'must be a private address in the topology two-nic');
    }
    if (address !== cluster.quorumIp || address !== cluster.managerPair?.inheritedIp) {
      await this.assertUnused(context, address);
      if (findProvider(address, context) === undefined)
        await this.segment.checkAddresses(actor, [{ address, machineId: secondary.id, machineName: secondary.name }]);
    }
    const [first, second] = await Promise.all([this.examine(actor, primary), this.examine(actor, secondary)]);
    const [size] = await rowsOf<{ bytes: number }>(tx, 'SELECT pg_database_size(current_database())::float8 AS bytes');
    const obstacles = pairObstacles(first, second, { id: cluster.id, databaseBytes: size?.bytes ?? 0 });
    if (obstacles.length === 0) return prefixLength;
    throw new DomainError('conflict', obstacles.join(' '), { hint: 'Nothing was changed. Fix this and try again.' });
  }

  private async assertUnused(context: SectionContext, wanted: string): Promise<void> {
    const roles = await this.roles.read(this.transactor.reader, context);
    const users = [
      { name: 'the current manager', addresses: context.quorumIp === null ? [] : [context.quorumIp] },
      { name: 'virtual services', addresses: context.virtualIps },
      ...context.machines,
      ...roles,
    ];
    const user = users.find(({ addresses }) => addresses.some(({ address }) => address === wanted));
    if (user !== undefined) throw addressInUse(wanted, '/spec/quorumIp', `is an address of ${user.name}`);
  }

  private async examine(actor: Actor, { id, name }: ViewedMachine): Promise<Examined> {
    const answer = await this.questions
      .queryNode(actor, {
        machineId: id,
        machineName: name,
        type: 'manager-pair.examine',
        payload: {},
        patienceMs: PATIENCE_MS,
        kind: 'manager-pair.examine',
        title: `Examine ${name} for a manager pair`,
        step: 'Check the manager, PostgreSQL and the disk',
      })
      .catch((cause: unknown) => {
        throw new DomainError('conflict', messageOf(cause), {
          hint: `Check that the agent on ${name} is running.`,
          cause,
        });
      });
    return { name, ...pairExamination.parse(answer) };
  }
}
