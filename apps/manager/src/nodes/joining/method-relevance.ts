import type { CheckResult } from '#libs/contracts';
import { FORWARDING_METHODS, type ForwardingMethod } from '#libs/domain';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

const MEASURED_MAX = 500;

/**
 * Returns the forwarding methods that real servers or policies use. If the cluster has no real servers or policies,
 * returns the default method.
 */
export async function methodsInUse(tx: EntityManager): Promise<ReadonlySet<ForwardingMethod>> {
  const rows = await rowsOf<{ method: ForwardingMethod }>(
    tx,
    `SELECT DISTINCT forwarding_method AS method FROM real_server
     UNION SELECT forwarding_method FROM policy WHERE forwarding_method IS NOT NULL`,
  );
  return new Set(rows.length === 0 ? ['direct-routing'] : rows.map(({ method }) => method));
}

/** Turns the warning about an unsupported forwarding method into a pass if nothing in the cluster uses the method. */
export function judgedByUse(checks: readonly CheckResult[], used: ReadonlySet<ForwardingMethod>): CheckResult[] {
  return checks.map((check) => {
    const method = FORWARDING_METHODS.find((one) => check.check === `method-${one}`);
    if (method === undefined || check.result !== 'warn' || used.has(method)) return check;
    const measured = `Not possible on this node, but nothing in the cluster uses this method. ${check.measured}`;
    return { ...check, result: 'pass', measured: measured.slice(0, MEASURED_MAX), fix: '' };
  });
}
