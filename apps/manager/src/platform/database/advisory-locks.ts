import type { EntityManager } from 'typeorm';

/** All advisory locks. Managers of other releases may share the database, so never change or reuse a number. */
const ADVISORY_LOCKS = {
  'event-order': 4_417_001,
  'machine-documents': 4_417_002,
  'revision-record': 4_417_003,
  'statistics-roll-up': 4_417_005,
  'firewall-marks': 4_417_011,
  'outside-users': 4_417_012,
  hosting: 4_417_013,
  sms: 4_417_014,
  'redundancy-groups': 4_417_021,
  firewall: 4_417_055,
  packages: 4_417_075,
  'order-budget': 4_417_930,
  'audit-chain': 6_174_001,
} as const;
export type AdvisoryLock = keyof typeof ADVISORY_LOCKS;

/** Waits for the lock, and holds it until the transaction ends. */
export async function lockUntilCommit(tx: EntityManager, lock: AdvisoryLock): Promise<void> {
  await tx.query('SELECT pg_advisory_xact_lock($1)', [ADVISORY_LOCKS[lock]]);
}

/** Like `lockUntilCommit`, but returns false instead of waiting. */
export async function tryLockUntilCommit(tx: EntityManager, lock: AdvisoryLock): Promise<boolean> {
  const sql = 'SELECT pg_try_advisory_xact_lock($1) AS "isHeld"';
  const [row] = await tx.query<{ isHeld: boolean }[]>(sql, [ADVISORY_LOCKS[lock]]);
  return row?.isHeld === true;
}

/** Acquires the lock in shared mode until the transaction ends. */
export async function shareLockUntilCommit(tx: EntityManager, lock: AdvisoryLock): Promise<void> {
  await tx.query('SELECT pg_advisory_xact_lock_shared($1)', [ADVISORY_LOCKS[lock]]);
}
