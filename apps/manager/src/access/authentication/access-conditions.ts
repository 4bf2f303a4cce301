import { ROLE_SCOPES, USER_ROLES } from '../../platform/actor/scopes.js';

const ISSUING_ROLES = USER_ROLES.filter((role) => ROLE_SCOPES[role].includes('accounts:write'));

/** An SQL condition: the row `user` of `app_user` belongs to an account that is terminated. */
export const isTerminatedSql = (user: string): string =>
  `EXISTS (SELECT FROM account WHERE account.id = ${user}.account_id AND account.spec ->> 'state' = 'terminated')`;

/** An SQL condition: the row `user` of `app_user` has access at the time `now` (ADR 0066). */
export const hasAccessSql = (user: string, now: string): string =>
  `(${user}.is_enabled AND (${user}.origin = 'own' OR ${user}.confirmed_until > ${now}) AND NOT ${isTerminatedSql(user)})`;

/** An SQL condition: whoever has issued the sign-in link of `row`, if anybody has, could still issue one. */
export const hasValidIssuerSql = (row: string, now: string): string =>
  `(${row}.issuer_id IS NULL OR EXISTS (SELECT FROM app_user issuer WHERE issuer.id = ${row}.issuer_id
     AND issuer.role IN ('${ISSUING_ROLES.join("', '")}') AND ${hasAccessSql('issuer', now)}))`;
