/**
 * Debian's `nogroup`, whose members cannot enter a site's directory `mail`. Programs that follow a site's links with its
 * user run in this group, such as the upload accounts of a site with mailboxes.
 */
export const NO_MAIL_GROUP = 65_534;
