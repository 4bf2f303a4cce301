import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { WriterRole } from '#libs/contracts';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';

/** A role as its feature defines it, without admins' orders and the cluster's outage tolerance. */
export interface RoleDefinition extends Omit<WriterRole, 'candidates' | 'lock' | 'handover' | 'leaseSeconds'> {
  readonly candidates: readonly Pick<WriterRole['candidates'][number], 'machineId' | 'rank'>[];
  /** The service runs without a role for now. The definition has no candidates, and only reserves the addresses. */
  readonly isReservation?: true;
}

type RoleSource = (tx: EntityManager, context: SectionContext) => Promise<readonly RoleDefinition[]>;

/**
 * Lists the resources that a node would lack if it had to carry the role's full load. The list is only a warning: the
 * node would still take over the role.
 */
export type Shortfalls = (roleId: string, machineId: string) => string[];
type Gauge = (tx: EntityManager, context: SectionContext) => Promise<Shortfalls>;
type LeaseReader = (tx: EntityManager) => Promise<number>;

/** The registry of writer roles. Each feature's module registers its roles here when it is constructed. */
@Injectable()
export class RoleSources {
  private readonly sources: RoleSource[] = [];
  private readonly gauges: Gauge[] = [];
  private leaseReader: LeaseReader | undefined;

  register(source: RoleSource): void {
    this.sources.push(source);
  }

  registerGauge(gauge: Gauge): void {
    this.gauges.push(gauge);
  }

  registerLeaseReader(reader: LeaseReader): void {
    this.leaseReader = reader;
  }

  /** The lease time of all roles, which follows from the outage tolerance. */
  async readLeaseSeconds(tx: EntityManager): Promise<number> {
    return (await this.leaseReader?.(tx)) ?? 0;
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
