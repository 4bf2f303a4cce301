import { Injectable } from '@nestjs/common';
import type { Change } from '../../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../../changes/changes.service.js';
import { lockUntilCommit } from '../../../platform/database/advisory-locks.js';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import { NO_ORDERS, type Orders, writeOrders } from '../../model/orders.js';
import { RoleStatus } from '../status/role-status.js';
import type { RolesSnapshot } from '../status/roles-snapshot.js';

/**
 * The state of a role after an admin's order, such as a lock or a handover. The role's epoch serves as the revision.
 */
export interface OrderedRole {
  readonly revision: number;
  /** Null if the role no longer exists. */
  readonly role: WriterRoleView | null;
}

interface OrderChange extends Pick<Change<unknown>, 'actor' | 'dryRun' | 'action' | 'title' | 'announce'> {
  readonly role: Pick<WriterRoleView, 'id' | 'name'>;
  /** Returns the new orders, or throws to refuse the change. */
  readonly decide: (snapshot: RolesSnapshot, before: Orders) => Partial<Orders>;
}

/**
 * Changes the orders for a role, such as a lock or a handover. Like any configuration change, such a change supports a
 * dry run and gets an operation and an audit entry.
 */
@Injectable()
export class OrderChanges {
  constructor(
    private readonly changes: ChangesService,
    private readonly status: RoleStatus,
  ) {}

  apply({ role: { id, name }, decide, ...frame }: OrderChange): Promise<ChangeResult<OrderedRole>> {
    return this.changes.apply({
      ...frame,
      work: async (tx) => {
        // The lock makes sure that only one order is processed at a time. Otherwise two roles could be sent to the same
        // standby.
        await lockUntilCommit(tx, 'machine-documents');
        const snapshot = await this.status.snapshot(tx);
        const before = snapshot.orders.get(id) ?? NO_ORDERS;
        const after = { ...before, ...decide(snapshot, before) };
        await writeOrders(tx, id, after);
        const role = (await this.status.roles(tx)).find((one) => one.id === id) ?? null;
        return {
          subject: { type: 'writer-role', id, name },
          before,
          after,
          object: { revision: role?.epoch ?? 0, role },
        };
      },
    });
  }
}
