import type { EntityManager } from 'typeorm';

/** Ends a user's sessions, tokens and sign-in links. Whoever knew a password that is reset may have any of them. */
export async function revokeCredentials(tx: EntityManager, userId: string): Promise<void> {
  for (const table of ['session', 'api_token', 'sign_in_link'])
    await tx.query(`DELETE FROM ${table} WHERE user_id = $1`, [userId]);
}
