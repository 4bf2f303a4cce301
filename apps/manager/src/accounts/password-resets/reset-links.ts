import type { EntityManager } from 'typeorm';
import type { UserEntity } from '../../access/authentication/user.entity.js';
import { createLinkSecret } from '../../access/sessions/sign-in-links.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { bearerHash } from '../../platform/secrets/bearer.js';

export const VALID_MINUTES = 30;
const LINKS_PER_HOUR = 3;
/** Several logins can share an address, and each gets a mail of its own. */
const LOGINS_MAX = 10;

/** A user who may reset the password, with the address that gets the link. */
export type ResettableLogin = Pick<UserEntity, 'id' | 'name' | 'role' | 'passwordHash' | 'accountId' | 'email'>;

const EMAIL = `coalesce(nullif(u.email, ''), a.spec ->> 'email', '')`;
/** Other roles are left out, so that one stolen mailbox never gives access to the cluster. */
const LOGINS = `SELECT u.id, u.name, u.role, u.password_hash AS "passwordHash", u.account_id AS "accountId", ${EMAIL} AS email
  FROM app_user u LEFT JOIN account a ON a.id = u.account_id
  WHERE u.role = 'customer' AND u.origin = 'own' AND u.is_enabled AND ${EMAIL} <> ''`;

/** A link is bound to these values. So a new password ends all links of the user, including the one that has set it. */
const hashLogin = ({ passwordHash, email, accountId }: ResettableLogin): string =>
  bearerHash(JSON.stringify([passwordHash, email, accountId]));

const subtractMinutes = (now: Date, minutes: number): Date => new Date(now.getTime() - minutes * 60_000);

/** Finds and locks the logins with this user name or mail address. */
export const lockLogins = (tx: EntityManager, nameOrEmail: string): Promise<ResettableLogin[]> =>
  rowsOf(tx, `${LOGINS} AND lower($1) IN (lower(u.name), lower(${EMAIL})) ORDER BY u.id LIMIT $2 FOR UPDATE OF u`, [
    nameOrEmail,
    LOGINS_MAX,
  ]);

/** Returns the secret of a new link, or null over the limit. Earlier links stay valid, because anybody can ask for one. */
export async function createResetLink(tx: EntityManager, login: ResettableLogin, now: Date): Promise<string | null> {
  const { id } = login;
  await tx.query('DELETE FROM password_reset_link WHERE user_id = $1 AND created_at <= $2', [
    id,
    subtractMinutes(now, 60),
  ]);
  const recent = await rowsOf(tx, 'SELECT 1 FROM password_reset_link WHERE user_id = $1', [id]);
  if (recent.length >= LINKS_PER_HOUR) return null;
  const secret = createLinkSecret();
  await tx.query(
    'INSERT INTO password_reset_link (secret_hash, user_id, login_hash, created_at) VALUES ($1, $2, $3, $4)',
    [bearerHash(secret), id, hashLogin(login), now],
  );
  return secret;
}

/** Finds and locks the login of a link. Returns null if the link is not valid. */
export async function lockLoginOfLink(tx: EntityManager, secret: string, now: Date): Promise<ResettableLogin | null> {
  const [link] = await rowsOf<{ userId: string; loginHash: string }>(
    tx,
    `SELECT user_id AS "userId", login_hash AS "loginHash" FROM password_reset_link
     WHERE secret_hash = $1 AND created_at > $2`,
    [bearerHash(secret), subtractMinutes(now, VALID_MINUTES)],
  );
  if (link === undefined) return null;
  const [login] = await rowsOf<ResettableLogin>(tx, `${LOGINS} AND u.id = $1 FOR UPDATE OF u`, [link.userId]);
  return login !== undefined && hashLogin(login) === link.loginHash ? login : null;
}
