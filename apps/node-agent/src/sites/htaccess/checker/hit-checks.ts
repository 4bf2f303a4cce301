import { existsSync, writeFileSync } from 'node:fs';
import { generationLinkOf, HIT_CHECK_HEADER, type WebPlaces } from '#libs/sites';
import { ROOT, runAs } from './identity.js';

const STATE = new RegExp(`\r\n${HIT_CHECK_HEADER}: (done|none) (page|asset|other)(?:\r\n|$)`, 'i');

/**
 * Has the front check the hits of this kind of URL, for a response that some visitors may not have. Returns whether the
 * front has done so for this request, without which the response must not be stored. The mark is in the generation of
 * the site's cache, so it ends with the purge that follows each change of an `.htaccess`.
 */
export function requireHitChecks(places: Pick<WebPlaces, 'run'>, user: string, head: string): boolean {
  const [, state, kind] = STATE.exec(head) ?? [];
  if (kind === undefined) return false;
  const mark = `${generationLinkOf(places, user)}/${kind.toLowerCase()}`;
  try {
    if (!existsSync(mark)) runAs(ROOT, () => writeFileSync(mark, ''));
  } catch {
    // Without a generation or free space in /run, the site is served without the cache.
    return false;
  }
  return state === 'done';
}
