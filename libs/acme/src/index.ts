export { AccountKey } from './account-key.js';
export { AcmeError } from './acme-error.js';
export { type AcmeAuthority, AcmeSession } from './acme-session.js';
export { checkName, checkWildcard, fetchChallenge, isWildcard, type NameCheck } from './name-check.js';
export { type DnsChallenge, type IssuedCertificate, orderCertificate } from './order-certificate.js';
export { chooseRenewalTime, fetchRenewalWindow, findRenewalId, type RenewalWindow } from './renewal.js';
export { exchange } from './exchange.js';
