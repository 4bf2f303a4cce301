import type { ServedSite } from '#libs/contracts';

export const isBeingMoved = ({ state, isMoving }: ServedSite): boolean => state === 'paused' || isMoving === true;

/** A cached page would skip the address rules that a site's Apache applies. */
export const servesCachedPages = ({ usesPageCache, usesApache }: ServedSite): boolean =>
  usesPageCache === true && usesApache !== true;
