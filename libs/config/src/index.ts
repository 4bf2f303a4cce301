export { DEFAULT_BACKUP_DAYS, readAgentConfig, type AgentConfig, type StoreBackupConfig } from './agent.js';
export { type BackupPlace, parseBackupPlace } from './backup-place.js';
export { readCliConfig, writeCliConfig, type CliConfig } from './cli.js';
export type { DatabaseEndpoint, DatabaseTls, Target } from './database-url.js';
export { InvalidEnvironment, processEnvironment, type Environment } from './environment.js';
export { MANAGER_SETTINGS, readManagerConfig, type ManagerConfig } from './manager.js';
export {
  pairAddressFile,
  pairNoticeFile,
  type PairOrder,
  pairOrderFile,
  readPairAddress,
  readPairNotice,
  readPairOrder,
  withPairDatabase,
} from './pair-order.js';
export type { RedisEndpoint, RedisTls } from './redis-url.js';
export type { Place } from './store-url.js';
export { VERSION } from './version.js';
