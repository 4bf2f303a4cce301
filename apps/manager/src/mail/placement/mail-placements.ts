import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { hasApplied } from '#libs/contracts';
import type { SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { readArbiter } from '../../redundancy/arbiter/arbiter-record.js';
import { Voters } from '../../redundancy/arbiter/voters.js';
import { prefixLengthFor } from '../../redundancy/groups/networks.js';
import { defineServiceRole } from '../../redundancy/groups/role-addresses.js';
import type { RoleDefinition } from '../../redundancy/sources/role-sources.js';
import { listMailNodes } from '../model/mail-nodes.js';
import { type MailPlacement, NO_PLACEMENT, readMailPlacement, writeMailPlacement } from '../model/mail-placement.js';
import { type MailServiceEntity, readMailService } from '../model/mail-service.entity.js';
import { type PlacementFacts, planPlacement } from './plan-placement.js';

/** The parts of an agent that stop the mail servers and give up their address. */
const STOPPING_PARTS = ['mail', 'writer-roles'] as const;

interface Decision {
  /** Undefined if there is no service, or no node for it. */
  readonly service: MailServiceEntity | undefined;
  readonly placement: MailPlacement;
  readonly isChanged: boolean;
  /** False if the change only notes a node's confirmation. */
  readonly changesDocuments: boolean;
  /** Whether a node's report can allow a further step. */
  readonly awaitsReports: boolean;
}

const grantsOf = ({ singleId, candidateIds, needsArbiter }: MailPlacement): object => ({
  singleId,
  candidateIds: new Set(candidateIds),
  needsArbiter,
});

/** Decides whether the mail service runs on a single node or as a writer role, and where. */
@Injectable()
export class MailPlacements {
  /** Reports arrive while the documents are built, and all sections must follow the same decision. */
  private readonly decisions = new WeakMap<SectionContext, Decision>();

  constructor(
    private readonly states: MachineStateRepository,
    private readonly observations: ObservationStore,
    private readonly voters: Voters,
    private readonly rehearsal: Rehearsal,
    private readonly clock: Clock,
  ) {}

  async decide(tx: EntityManager, context: SectionContext, isPublished = false): Promise<Decision> {
    const decision = this.decisions.get(context) ?? (await this.plan(tx, context));
    this.decisions.set(context, decision);
    if (isPublished && decision.isChanged) await writeMailPlacement(tx, decision.placement);
    return decision;
  }

  async readRoles(tx: EntityManager, context: SectionContext): Promise<RoleDefinition[]> {
    if (listMailNodes(context.machines).length === 0) return [];
    const { service, placement } = await this.decide(tx, context);
    if (service === undefined) return [];
    const { id, name, spec } = service;
    const { prefixLength } = spec;
    // The gate of a writer role would cut the node off from its own address.
    if (prefixLength === null) return [];
    const role = defineServiceRole(
      { ...spec, prefixLength, id, name, kind: 'mail', nodeIds: placement.candidateIds },
      context,
    );
    return [placement.needsArbiter ? role : { ...role, isReservation: true }];
  }

  private async plan(tx: EntityManager, context: SectionContext): Promise<Decision> {
    const nodes = listMailNodes(context.machines);
    const service = nodes.length === 0 ? undefined : await readMailService(tx);
    const present = await readMailPlacement(tx);
    if (service === undefined && isDeepStrictEqual(present, NO_PLACEMENT))
      return { service, placement: present, isChanged: false, changesDocuments: false, awaitsReports: false };
    const wantedIds = service === undefined ? [] : this.selectNodes(nodes, service).map(({ id }) => id);
    const facts = await this.readFacts(tx, context, wantedIds);
    const isAtNodeAddress = service?.spec.prefixLength === null;
    const placement = planPlacement(present, isAtNodeAddress ? { ...facts, canHaveVoters: false } : facts);
    return {
      service,
      placement,
      isChanged: !isDeepStrictEqual(present, placement),
      changesDocuments: !isDeepStrictEqual(grantsOf(present), grantsOf(placement)),
      awaitsReports: placement.dismissed.length > 0 || (placement.singleId !== null && wantedIds.length > 1),
    };
  }

  /** A rehearsal has no writer roles, and serves mail at the node's own address. */
  private selectNodes(nodes: readonly ViewedMachine[], { spec }: MailServiceEntity): ViewedMachine[] {
    if (this.rehearsal.isOn) return nodes.slice(0, 1);
    if (spec.prefixLength === null)
      return nodes.filter(({ addresses }) => addresses.some(({ address }) => address === spec.address));
    return nodes.filter((node) => prefixLengthFor(spec.address, node) !== undefined);
  }

  private async readFacts(
    tx: EntityManager,
    { machines }: SectionContext,
    wantedIds: readonly string[],
  ): Promise<PlacementFacts> {
    const revisions = await this.states.lastRevisions(tx);
    const arbiter = await readArbiter(tx);
    const reportsQuorum = (nodeId: string): boolean => {
      const seen = this.observations.getLatest(nodeId);
      const reported = isFresh(seen, this.clock.now()) ? seen.report.arbiter : undefined;
      return reported?.hasQuorum === true && reported.id === arbiter?.id;
    };
    return {
      wantedIds,
      expectsStandby: machines.some(({ id, roles }) => roles.includes('mail') && !wantedIds.includes(id)),
      canHaveVoters: (await this.voters.obstacle(tx)) === null,
      hasQuorum: machines.some(({ id }) => reportsQuorum(id)),
      supportsSingle: (nodeId) =>
        machines.some(({ id, sections }) => id === nodeId && sections?.includes('singleMail')),
      exists: (nodeId) => revisions.has(nodeId),
      hasApplied: (nodeId, revision) => {
        const report = this.observations.getLatest(nodeId)?.report;
        return report !== undefined && STOPPING_PARTS.every((part) => hasApplied(report, revision, { part }));
      },
      nextRevisionOf: (nodeId) => (revisions.get(nodeId) ?? 0) + 1,
    };
  }
}
