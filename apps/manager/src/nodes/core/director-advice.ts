import type { EntityManager } from 'typeorm';
import { KERNEL_PACKAGE } from '#libs/domain';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { Machine } from '../../fleet/machines/machine.js';

/**
 * Returns what the admin must do before this node can be a director, based on its report. Null if nothing is needed.
 */
export async function directorAdvice(tx: EntityManager, { id, name }: Machine): Promise<string | null> {
  const [row] = await rowsOf<{ hasIpvs: boolean | null }>(
    tx,
    `SELECT (report->>'hasIpvs')::boolean AS "hasIpvs" FROM observation WHERE machine_id = $1`,
    [id],
  );
  const hasIpvs = row?.hasIpvs ?? null;
  if (hasIpvs === true) return null;
  if (hasIpvs === null) {
    return `${name} has not reported whether its kernel has IPVS, which a director needs. Run "modprobe ip_vs" on it.`;
  }
  return (
    `The kernel of ${name} has no IPVS, which a director needs. Install the distribution's kernel with modules ` +
    `(Debian: apt install ${KERNEL_PACKAGE}) and reboot it, or remove the director role.`
  );
}
