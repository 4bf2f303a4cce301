import type { SectionContext } from '../../../fleet/machine-documents/cluster-view.js';
import type { HoldingView } from '../../../nodes/outages/holding.dto.js';
import type { Holdings } from '../../../nodes/outages/node-holdings.js';
import { roleViews } from './role-views.js';
import { hasAddress, type RolesSnapshot } from './roles-snapshot.js';

/** Lists what each node holds now. A voter that is down remains a voter. */
export function listHoldings(snapshot: RolesSnapshot, { machines, virtualIps, quorumIp }: SectionContext): Holdings {
  const roles = roleViews(snapshot);
  const managerRole = roles.find(({ kind }) => kind === 'manager');
  const runsManager = (id: string): boolean =>
    managerRole === undefined
      ? quorumIp !== null && hasAddress(snapshot, id, quorumIp.address)
      : managerRole.holder?.nodeId === id;
  return new Map(
    machines.map(({ id, roles: nodeRoles }) => {
      const held: HoldingView[] = [];
      if (runsManager(id)) held.push({ kind: 'manager', name: 'manager' });
      if (roles.length > 0 && snapshot.voterIds.includes(id)) held.push({ kind: 'voter', name: 'voter' });
      for (const { kind, name, holder } of roles) {
        if (kind !== 'manager' && holder?.nodeId === id) held.push({ kind: 'writer-role', name });
      }
      for (const { address } of nodeRoles.includes('director') ? virtualIps : []) {
        if (hasAddress(snapshot, id, address)) held.push({ kind: 'virtual-ip', name: address });
      }
      return [id, held];
    }),
  );
}
