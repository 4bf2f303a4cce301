import { createHash } from 'node:crypto';
import { deriveKnockToken, sendKnock } from '#libs/pki';

/** Gets through the manager's firewall if this node's address has changed, or a NAT router hides it. */
export function knockAtManager({ address, port, password }: { address: string; port: number; password: string }): void {
  sendKnock(address, port, deriveKnockToken(createHash('sha256').update(password).digest('hex')));
}
