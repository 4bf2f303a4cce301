export { AccountKey } from './account-key.js';
export { AcmeError } from './acme-error.js';
export { type AcmeAuthority, AcmeSession } from './acme-session.js';
export { checkName, fetchChallenge, type NameCheck } from './name-check.js';
export { type IssuedCertificate, orderCertificate } from './order-certificate.js';
export { chooseRenewalTime, fetchRenewalWindow, findRenewalId, type RenewalWindow } from './renewal.js';
