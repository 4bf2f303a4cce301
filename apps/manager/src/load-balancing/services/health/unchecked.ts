import { actions, type Advice, advise } from '#libs/errors';
import type { VirtualServiceEntity } from '../virtual-service.entity.js';

type Unchecked = Pick<VirtualServiceEntity, 'name' | 'kind' | 'protocol' | 'port' | 'health'>;

/** Check kinds that can be inferred from the protocol and port alone. */
const BY_PORT: Readonly<Record<string, string>> = { 'udp 53': 'dns', 'udp 5060': 'sip' };

/** Returns a warning for a service that has no health checks, or null if its servers are checked. */
export function uncheckedHint({ name, kind, protocol, port, health }: Unchecked): Advice | null {
  if (health.checks.length > 0 || health.passive !== null) return null;
  const fitting = BY_PORT[`${protocol ?? ''} ${port ?? ''}`] ?? 'icmp';
  const check = kind === 'address' ? { kind: fitting } : { kind: 'tcp', port: 80 };
  const fields = { spec: { health: { checks: [check] } } } as const;
  return advise`${name} has no health check, so a real server that is down keeps receiving traffic. Add one, for example ${actions.call('virtualServices.patch', { fields })}.`;
}
