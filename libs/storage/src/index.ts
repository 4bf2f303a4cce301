export {
  progressIn,
  receiverSettings,
  roundArguments,
  userRoundArguments,
  VANISHED,
  type Comparison,
} from './copy-round.js';
export {
  DRBD,
  type DrbdLink,
  type DrbdStatus,
  FENCE_SCRIPT,
  metadataBytes,
  parseDrbdStatus,
  renderResource,
  replicaIdIn,
} from './drbd.js';
export {
  describeKeeperStep,
  type Backing,
  type KeeperStep,
  type ObservedFileSystem,
  type ObservedFolder,
  type ObservedKeeper,
} from './keeper.js';
export { asWeName, mountAt, parseMounts, type Mount } from './mount-table.js';
export { COPYING_PROGRAMS, KEEPING_PROGRAMS, missingPackagesText, USING_PROGRAMS } from './packages.js';
export { ARCHIVE, EXPORT_ROOT, fileSystemUuid, IMAGES, keptAt, sourceOf, USE_ROOT, usedAt } from './places.js';
export { planKeeper, type KeeperAim, type KeeperPlan } from './plan-keeper.js';
export {
  describeMountStep,
  freshMount,
  nfsOptions,
  nfsSource,
  planMounts,
  serverOf,
  type MountRefusal,
  type MountsAim,
  type MountsPlan,
  type MountStep,
} from './plan-mounts.js';
export { parseQuotas, renderQuotas, type ProjectQuota, type ProjectUse } from './quotas.js';
export { EXPORTS_FILE, exportedPaths, parseExportTable, SETTINGS_FILE } from './server-files.js';
