import { existsSync } from 'node:fs';
import type { MailSection } from '#libs/contracts';
import { listMailNeeds } from '#libs/mail';

export function assertMailPackages(section: MailSection): void {
  const missing = Object.entries(listMailNeeds(section)).flatMap(([path, name]) => (existsSync(path) ? [] : name));
  if (missing.length > 0) throw new Error(`Packages are missing: ${missing.join(' ')}`);
}
