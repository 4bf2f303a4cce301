import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { WriterRole } from '#libs/contracts';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';

/** A role as its capability has it, without what admins have ordered for it and the cluster's outage tolerance. */
export interface RoleDefinition extends Omit<WriterRole, 'candidates' | 'lock' | 'handover' | 'leaseSeconds'> {
  readonly candidates: readonly Pick<WriterRole['candidates'][number], 'machineId' | 'rank'>[];
}

type RoleSource = (tx: EntityManager, context: SectionContext) => Promise<readonly RoleDefinition[]>;

/** What a machine lacks to do all the work of a role. It would take the role all the same. */
export type Shortfalls = (roleId: string, machineId: string) => string[];
type Gauge = (tx: EntityManager, context: SectionContext) => Promise<Shortfalls>;

/** Capabilities say here which writer roles they have; their modules do so when they are made. */
@Injectable()
export class RoleSources {
  private readonly sources: RoleSource[] = [];
  private readonly gauges: Gauge[] = [];

  register(source: RoleSource): void {
    this.sources.push(source);
  }

  registerGauge(gauge: Gauge): void {
    this.gauges.push(gauge);
  }

  async shortfalls(tx: EntityManager, context: SectionContext): Promise<Shortfalls> {
    const all: Shortfalls[] = [];
    for (const gauge of this.gauges) all.push(await gauge(tx, context));
    return (roleId, machineId) => all.flatMap((one) => one(roleId, machineId));
  }

  async read(tx: EntityManager, context: SectionContext): Promise<RoleDefinition[]> {
    const roles: RoleDefinition[] = [];
    for (const source of this.sources) roles.push(...(await source(tx, context)));
    return roles;
  }
}
