import { selectByName } from '../units/runner.js';
import { checkout } from './chapters/checkout.js';
import { director } from './chapters/director.js';
import { directorPair } from './chapters/director-pair.js';
import { door } from './chapters/door.js';
import { firewall } from './chapters/firewall.js';
import { formerBalancers } from './chapters/former-balancers.js';
import { guides } from './chapters/guides.js';
import { hosting } from './chapters/hosting.js';
import { install } from './chapters/install.js';
import { join } from './chapters/join.js';
import { look } from './chapters/look.js';
import { managerPair } from './chapters/manager-pair.js';
import { networkManagers } from './chapters/network-managers.js';
import { npm } from './chapters/npm.js';
import { reboot } from './chapters/reboot.js';
import { remove } from './chapters/remove.js';
import { restore } from './chapters/restore.js';
import { rolling } from './chapters/rolling.js';
import { service } from './chapters/service.js';
import { shutdown } from './chapters/shutdown.js';
import { upgrade } from './chapters/upgrade.js';
import type { Chapter } from '../../lab/src/install/installation.js';

/** The order matters: each chapter starts from the state that the previous one left. */
export const CHAPTERS: readonly Chapter[] = [
  install,
  join,
  service,
  director,
  look,
  door,
  firewall,
  reboot,
  restore,
  upgrade,
  npm,
  remove,
  directorPair,
  managerPair,
  networkManagers,
  shutdown,
  hosting,
  formerBalancers,
  guides,
  checkout,
  rolling,
];

/**
 * A name that can be given in place of a chapter. It runs all default chapters, and then checks that they have run
 * every command of the manuals.
 */
export const MANUALS = 'manuals';
export const MANUALS_CHECK = { name: MANUALS, about: 'the default chapters run every command of the manuals' };

export const checksManuals = (names: readonly string[]): boolean => names.length === 0 || names.includes(MANUALS);

/** Returns the named chapters with their prerequisites, or the default chapters. Throws for an unknown name. */
export function chaptersNamed(names: readonly string[]): readonly Chapter[] {
  const named = selectByName('chapter', [...CHAPTERS, MANUALS_CHECK], names);
  const needed = CHAPTERS.filter((chapter) => named.includes(chapter)).flatMap((one) =>
    [one].concat(one.buildsOn ?? []),
  );
  return CHAPTERS.filter(
    (chapter) =>
      chapter.isGround === true || needed.includes(chapter) || (checksManuals(names) && chapter.isByName !== true),
  );
}
