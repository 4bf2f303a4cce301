import { Injectable } from '@nestjs/common';
import { type Spare, SPARE_READY, WORKING, type Working } from './availability.js';

export interface RoleProtection {
  readonly id: string;
  readonly state: string;
  readonly reason: string;
  readonly unprotectedReasons: readonly string[];
}

/** Shows the features that use writer roles whether a role would fail over. The rules for that are in a later layer. */
@Injectable()
export class RoleSpares {
  private reader: () => readonly RoleProtection[] = () => [];

  register(reader: () => readonly RoleProtection[]): void {
    this.reader = reader;
  }

  /** Returns the roles by id, without a query. */
  read(): ReadonlyMap<string, RoleProtection> {
    return new Map(this.reader().map((role) => [role.id, role]));
  }
}

export function judgeRoleSpare(role: RoleProtection | undefined): Spare {
  if (role === undefined) return { spare: 'unknown', spareReason: 'Its failover is being set up.' };
  const spareReason = role.unprotectedReasons.join(' ');
  return spareReason === '' ? SPARE_READY : { spare: 'lost', spareReason };
}

/** A program can report that it serves while its role, and with it its address, is on the way to another node. */
export const judgeServedRole = (role: RoleProtection | undefined): Working =>
  role?.state === 'moving' ? { state: 'waiting', reason: role.reason } : WORKING;
