export { type BackupRetention, selectKeptDays } from './backup-retention.js';
export {
  progressIn,
  receiverSettings,
  roundArguments,
  userRoundArguments,
  VANISHED,
  type Comparison,
} from './copy-round.js';
export { mirrorArguments, senderSettings } from './mirror.js';
export {
  DRBD,
  type DrbdLink,
  type DrbdStatus,
  FENCE_SCRIPT,
  metadataBytes,
  parseDrbdStatus,
  renderResource,
  replicaIdIn,
  withoutHostName,
} from './drbd.js';
export {
  describeStoreServerStep,
  type Backing,
  type StoreServerStep,
  type ObservedFileSystem,
  type ObservedDirectory,
  type NfsServerIdentity,
  type ObservedStoreServer,
} from './store-server.js';
export { asWeName, isNfs, isReadOnly, mountAt, parseMounts, type Mount } from './mount-table.js';
export { COPYING_PROGRAMS, KEEPING_PROGRAMS, missingPackagesText, USING_PROGRAMS } from './packages.js';
export {
  ARCHIVE,
  EXPORT_ROOT,
  fileSystemUuid,
  IMAGES,
  keptAt,
  RECOVERED,
  sourceOf,
  stagedAt,
  USE_ROOT,
  usedAt,
} from './places.js';
export { planStoreServer, planStoreStart, type StoreServerAim, type StoreServerPlan } from './plan-store-server.js';
export {
  describeMountStep,
  freshMount,
  cachesAttributesLong,
  nfsOptions,
  nfsSource,
  planMounts,
  serverOf,
  type MountRefusal,
  type MountsAim,
  type MountsPlan,
  type MountStep,
} from './plan-mounts.js';
export { parseQuotas, quotaOf, renderQuotas, type ProjectQuota, type ProjectUse } from './quotas.js';
export { type NfsClient, parseNfsClient } from './nfs-clients.js';
export {
  clientRecordsOf,
  EXPORTS_FILE,
  exportedPaths,
  NFS_LEASE_SECONDS,
  NFS_PORT,
  parseExportTable,
  serverNameOf,
  SETTINGS_FILE,
} from './server-files.js';
export * from './local-time.js';
