import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { type ArbiterSection, isOlderEtcd, type Voter } from '#libs/contracts';
import { electionSecondsFor } from '#libs/redundancy';
import type { EntityManager } from 'typeorm';
import type { MachineSections, SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { type RoleDefinition, RoleSources } from '../sources/role-sources.js';
import { ArbiterAuthority } from './arbiter-authority.js';
import { type ArbiterRecord, type ArbiterCredentials, readArbiter, writeArbiter } from './arbiter-record.js';
import { chooseVoters } from './choose-voters.js';
import { clusterVersionIn } from './cluster-version.js';
import { chooseEpochOffset, mayReplaceArbiter } from './lost-arbiter.js';
import { areEnough, partnershipsOf } from './partnerships.js';
import { listVoterPaths } from './voter-paths.js';

/**
 * Builds the `arbiter` section of the configuration documents of voters and candidates. The section exists only while
 * the cluster has a writer role.
 */
@Injectable()
export class ArbiterSections {
  constructor(
    private readonly sources: RoleSources,
    private readonly authority: ArbiterAuthority,
    private readonly observations: ObservationStore,
    private readonly clock: Clock,
  ) {}

  async read(tx: EntityManager, context: SectionContext, isPublished: boolean): Promise<Map<string, MachineSections>> {
    const present = await readArbiter(tx);
    const next = await this.next(tx, present, await this.sources.read(tx, context), context);
    if (isPublished && !isDeepStrictEqual(present, next)) await writeArbiter(tx, next);
    if (next === null) return new Map();
    const { authority, papers, issued: _issued, revoked: _revoked, revocations, ...record } = next;
    const electionSeconds = electionSecondsFor(await this.sources.readLeaseSeconds(tx));
    const shared = electionSeconds === 1 ? record : { ...record, electionSeconds };
    const partnerships = await partnershipsOf(tx, machinesOf(next.voters, context));
    return new Map(
      Object.entries(papers).map(([machineId, { certificatePem, keyPem }]) => {
        const canRevoke = context.machines.some(({ id, messages }) => id === machineId && messages >= 5);
        const tls = { caPem: authority.caPem, certificatePem, keyPem };
        const arbiter: ArbiterSection = { ...shared, ...(canRevoke && revocations && { revocations }), tls };
        const partnership = partnerships.get(machineId);
        return [machineId, partnership === undefined ? { arbiter } : { arbiter, partnership }];
      }),
    );
  }

  private async next(
    tx: EntityManager,
    present: ArbiterRecord | null,
    roles: readonly RoleDefinition[],
    context: SectionContext,
  ): Promise<ArbiterRecord | null> {
    if (roles.every(({ isReservation }) => isReservation)) return null;
    const voters = this.choose(present, roles, context);
    if (present === null ? !areEnough(machinesOf(voters, context)) : voters.length === 0) return present;
    const record =
      present === null ? await this.found(voters) : await this.replaceIfLost(tx, present, voters, roles, context);
    const isFounded = this.observations
      .everyReport()
      .some(({ arbiter }) => arbiter?.id === record.id && arbiter.hasQuorum);
    const founders = isFounded ? [] : record.founders;
    // A new generation number is based on the current time, so that the number still grows after the database has been
    // restored from a backup.
    const generation = isDeepStrictEqual(voters, record.voters)
      ? record.generation
      : Math.max(record.generation + 1, this.clock.now().getTime());
    const papers: Record<string, ArbiterCredentials> = {};
    for (const { id } of context.machines) {
      const voter = voters.find(({ machineId }) => machineId === id);
      if (voter === undefined && !isCandidateOf(roles, id)) continue;
      const own = await this.authority.credentialsOf(record, id, voter?.addresses ?? []);
      if (own !== undefined) papers[id] = own;
    }
    // A node that is leaving is not among the machines of the context, but may still have to hand over a role.
    const nodeIds = new Set((await preparedRows<{ id: string }>(tx, 'SELECT id FROM machine')).map(({ id }) => id));
    return { ...(await this.authority.replaceCredentials(record, papers, nodeIds)), generation, voters, founders };
  }

  private async found(voters: Voter[]): Promise<ArbiterRecord> {
    const id = newId(this.clock.now());
    return { id, generation: 1, voters, founders: voters, authority: await this.authority.create(id), papers: {} };
  }

  /** The new arbiter has its own CA, so a lost node that returns can neither vote in it nor win a role from it. */
  private async replaceIfLost(
    tx: EntityManager,
    present: ArbiterRecord,
    voters: Voter[],
    roles: readonly RoleDefinition[],
    { machines }: SectionContext,
  ): Promise<ArbiterRecord> {
    const now = this.clock.now();
    const reports = new Map(
      machines.map(({ id }) => {
        const seen = this.observations.getLatest(id);
        return [id, isFresh(seen, now) ? seen.report : null];
      }),
    );
    if (!mayReplaceArbiter(present, roles, reports)) return present;
    return { ...(await this.found(voters)), epochOffset: await chooseEpochOffset(tx, present, reports, now) };
  }

  private choose(present: ArbiterRecord | null, roles: readonly RoleDefinition[], context: SectionContext): Voter[] {
    const presentIds = present?.voters.map(({ machineId }) => machineId) ?? [];
    const clusterVersion = clusterVersionIn(
      this.observations.everyReport().filter(({ arbiter }) => present !== null && arbiter?.id === present.id),
    );
    const canJoin = (machineId: string): boolean => {
      const report = this.observations.getLatest(machineId)?.report;
      return report?.hasEtcd !== false && !isOlderEtcd(report?.etcdVersion, clusterVersion);
    };
    const eligible = context.machines
      // A current voter stays eligible even if it is not known to support the `arbiter` section. After a node has
      // joined again, the sections that it supports are unknown until its first report.
      .filter(
        ({ id, sections = [], addresses }) =>
          (presentIds.includes(id) || sections.includes('arbiter')) && addresses.length > 0,
      )
      .filter(({ id }) => presentIds.includes(id) || canJoin(id))
      .map((machine) => {
        const seen = this.observations.getLatest(machine.id);
        const isHeard = isFresh(seen, this.clock.now());
        const said = isHeard && presentIds.includes(machine.id) ? seen.report.arbiter : undefined;
        return {
          machine,
          machineId: machine.id,
          isHeard,
          isWitness: machine.roles.includes('witness'),
          isCandidate: isCandidateOf(roles, machine.id),
          isVoting: said?.hasQuorum === true && (said.voter === 'leader' || said.voter === 'follower'),
        };
      });
    return chooseVoters(presentIds, eligible).map(({ machine }) => ({
      machineId: machine.id,
      name: machine.name,
      addresses: listVoterPaths(machine, roles, context),
    }));
  }
}

const machinesOf = (voters: readonly Voter[], { machines }: SectionContext): ViewedMachine[] =>
  machines.filter(({ id }) => voters.some(({ machineId }) => machineId === id));

const isCandidateOf = (roles: readonly RoleDefinition[], id: string): boolean =>
  roles.some(({ candidates }) => candidates.some(({ machineId }) => machineId === id));
