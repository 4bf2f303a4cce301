import { usedAt } from '#libs/storage';
import { SITE } from '../cluster/layout.js';
import type { Machine } from '../../../lab/src/install/machine.js';

export const SITE_DIRECTORY = `${usedAt('main')}/${SITE.name}`;

/** Returns shell code that defines `as_site COMMAND...`, which runs a command as the owner of a site's directory. */
export const defineAsSite = (directory: string): string => `uid=$(stat -c %u ${directory})
  as_site() { setpriv --reuid $uid --regid $uid --clear-groups "$@"; }`;

export const DEFINE_AS_SITE = defineAsSite(SITE_DIRECTORY);

/** Runs a shell line in the site's directory as its owner, because the store gives root no rights. */
export const runInSite = (server: Machine, line: string): Promise<string> =>
  server.run(`${DEFINE_AS_SITE}\nas_site sh -c "cd ${SITE_DIRECTORY} && ${line}"`);
