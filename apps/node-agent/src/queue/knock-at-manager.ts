import { createHash } from 'node:crypto';
import { deriveKnockToken, sendKnock } from '#libs/pki';
import type { RedisAccess } from './redis-session.js';

/** Gets through the manager's firewall if this node's address has changed, or a NAT router hides it. */
export function knockAtManager({ address, port, password }: Pick<RedisAccess, 'address' | 'port' | 'password'>): void {
  sendKnock(address, port, deriveKnockToken(createHash('sha256').update(password).digest('hex')));
}
