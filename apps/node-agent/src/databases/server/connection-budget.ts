/**
 * MariaDB counts a connection from its start, but applies a user's limit only after the login. So the app servers limit
 * how many connections a site can have that never log in, and the server has that many in reserve.
 */

/** What the sites' users share. */
const SHARED_CONNECTIONS = 1000;
/** The same as `$PER_USER` in the forwarder, which cannot see the end of a login that uses TLS. */
const FORWARDED_PER_SITE = 256;
/** How many TCP connections a site may open in a second, on each app server. */
export const TCP_CONNECTIONS_PER_SECOND = 100;
/** MariaDB's own timeout begins again with each byte, so the agent ends a login that takes longer than this. */
export const LOGIN_SECONDS = 5;
/** The agent needs up to two checks more, and a site can save up one second's connections. */
const PENDING_PER_APP_SERVER = FORWARDED_PER_SITE + TCP_CONNECTIONS_PER_SECOND * (LOGIN_SECONDS + 3);
/** Half of the server's open files. */
const CONNECTIONS_MAX = 32_000;

/** Each app server has at least one of the addresses. */
export const countMaxConnections = (clientAddresses: readonly string[]): number =>
  Math.min(CONNECTIONS_MAX, SHARED_CONNECTIONS + PENDING_PER_APP_SERVER * clientAddresses.length);
