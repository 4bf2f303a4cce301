import { usedAt } from '#libs/storage';
import { SITE } from '../cluster/layout.js';

export const SITE_DIRECTORY = `${usedAt('main')}/${SITE.name}`;

/** Shell code that defines `as_site COMMAND...`, which runs a command as the site's user. */
export const DEFINE_AS_SITE = `uid=$(stat -c %u ${SITE_DIRECTORY})
  as_site() { setpriv --reuid $uid --regid $uid --clear-groups "$@"; }`;
