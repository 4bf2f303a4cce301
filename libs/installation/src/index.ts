export { SpawnRunner, type CommandRunner, ResticProgram, writeWhole } from '#libs/host';
export { explainResticError, resticFaultOf, retryAfterUnlock, startServiceWatchdog } from '#libs/host';
export { fault, type Finding, findingText, good, runGuardedCheck, warning } from '#libs/errors';
export { asOwnerOf, type Owner, ownerOf } from './owner.js';
export { dumpDatabase, dumpWholeDatabase, loadDump, WITHOUT_PACKAGES } from './postgres-programs.js';
export { renderRedisConfig, type RedisTls } from './redis-config.js';
export { changeSettings, parseSettings } from './settings-file.js';
export { readIfThere } from './read-if-there.js';
