import { createHmac } from 'node:crypto';

/**
 * Webmail and the sites connect from the same addresses, so webmail puts this secret before each user name. A block that
 * a site has caused then does not apply to it.
 */
export const deriveWebmailPrefix = (sitesPassword: string): string =>
  `webmail-${createHmac('sha256', sitesPassword).update('webmail login').digest('hex').slice(0, 24)}.`;
