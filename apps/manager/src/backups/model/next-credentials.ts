import { createHmac } from 'node:crypto';
import type { BackupCredentials } from '#libs/contracts';
import { deriveEd25519Key } from '#libs/uploads';
import type { DecryptedDestination } from './backup-destination.entity.js';

/**
 * Returns the credentials that replace the present ones. They are derived with the manager's password, which no node
 * knows, so a recovery kit from before the change still leads to them. Never change this formula.
 */
export function deriveNextCredentials({
  location,
  password,
  managerPassword,
}: DecryptedDestination): BackupCredentials {
  const derive = (purpose: string): Buffer =>
    createHmac('sha256', managerPassword).update(`${purpose} after ${password}`).digest();
  return {
    location:
      location.kind === 'sftp' ? { ...location, privateKey: deriveEd25519Key(derive('SSH key')).privateKey } : location,
    password: derive('password').toString('base64url'),
  };
}
