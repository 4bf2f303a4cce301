import type { ServedSite } from '#libs/contracts';

export const isBeingMoved = ({ state, isMoving }: ServedSite): boolean => state === 'paused' || isMoving === true;
