import type { ObjectPair } from '../../changes/model/revision.js';
import type { FirewallRuleSpec, FirewallSpec } from './firewall.entity.js';

const keepsAll = (before: readonly string[], after: readonly string[]): boolean =>
  before.every((one) => after.includes(one));
/** For lists in which no entry means everything. */
const isWider = (before: readonly string[], after: readonly string[]): boolean =>
  after.length === 0 || (before.length > 0 && keepsAll(before, after));

const includesRule = (outer: FirewallRuleSpec | undefined, inner: FirewallRuleSpec): boolean =>
  outer?.action === inner.action &&
  keepsAll(inner.ports, outer.ports) &&
  isWider(inner.sources, outer.sources) &&
  isWider(inner.roles, outer.roles) &&
  ['', inner.interface].includes(outer.interface);

/** Whether a change makes an enabled firewall accept less. Any port counts, because the admin may come through a VPN. */
export function mayLockOut({ type, before, after }: ObjectPair): boolean {
  const specs = [before?.['spec'], after?.['spec']];
  if (type === 'firewall') {
    const [former, next] = specs as (FirewallSpec | undefined)[];
    if (former?.enabled !== true || next === undefined) return true;
    if (former.keepListeners === true && next.keepListeners !== true) return true;
    return !isWider(former.panelSources, next.panelSources) || !keepsAll(former.memberNetworks, next.memberNetworks);
  }
  if (type !== 'firewall-rule') return false;
  const [former, next] = specs as (FirewallRuleSpec | undefined)[];
  return (
    (former?.action === 'allow' && !includesRule(next, former)) ||
    (next?.action === 'block' && !includesRule(former, next))
  );
}
