import { usedAt } from '#libs/storage';
import { SITE } from '../cluster/layout.js';

export const SITE_DIRECTORY = `${usedAt('main')}/${SITE.name}`;

/** Returns shell code that defines `as_site COMMAND...`, which runs a command as the owner of a site's directory. */
export const defineAsSite = (directory: string): string => `uid=$(stat -c %u ${directory})
  as_site() { setpriv --reuid $uid --regid $uid --clear-groups "$@"; }`;

export const DEFINE_AS_SITE = defineAsSite(SITE_DIRECTORY);
