/** The attributes in which directories mark an entry as disabled. A search finds such an entry like any other. */
export const DISABLING_ATTRIBUTES = [
  'userAccountControl',
  'accountExpires',
  'nsAccountLock',
  'krbPrincipalExpiration',
  'pwdAccountLockedTime',
] as const;

const ACCOUNT_DISABLED = 2;
/** Active Directory counts in steps of 100 ns from the year 1601. */
const MS_FROM_1601_TO_1970 = 11_644_473_600_000;
/** OpenLDAP's mark for a lock by an admin. Any other time is a lockout, which a stranger's guesses can cause. */
const LOCKED_FOR_GOOD = /^000001010000(00)?Z$/;

/** Whether Active Directory, FreeIPA, 389 Directory Server or OpenLDAP would refuse every login of an entry. */
export function isDisabled(read: (attribute: (typeof DISABLING_ATTRIBUTES)[number]) => string, now: Date): boolean {
  const expiresAtMs = Number(read('accountExpires')) / 10_000 - MS_FROM_1601_TO_1970;
  const principalEnd = read('krbPrincipalExpiration');
  return (
    (Number(read('userAccountControl')) & ACCOUNT_DISABLED) !== 0 ||
    (expiresAtMs > 0 && expiresAtMs <= now.getTime()) ||
    read('nsAccountLock').toLowerCase() === 'true' ||
    (principalEnd !== '' && principalEnd.slice(0, 14) <= now.toISOString().replaceAll(/\D/g, '').slice(0, 14)) ||
    LOCKED_FOR_GOOD.test(read('pwdAccountLockedTime'))
  );
}
