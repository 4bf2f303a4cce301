export { takeoverSeconds } from './decisions/lease-times.js';
export { whatIf, type Fate, type Situation } from './decisions/what-if.js';
export type { KeeperEvent, KeeperOptions } from './keeper/options.js';
export { RoleKeeper } from './keeper/role-keeper.js';
export { beginEra, readOffset } from './partnership/begin-era.js';
export { Partnership } from './partnership/partnership.js';
export type * from './ports.js';
