import { SITE_UIDS } from '#libs/domain';
import { z } from 'zod';
import { repositoryVerification } from './backup-verification.js';
import { id, instant, ip, line, name, port } from './values.js';

/** A name that is used as a directory, as an export and in paths. It cannot point outside its parent directory. */
export const directoryName = z.string().regex(/^[a-z]([a-z0-9-]{0,30}[a-z0-9])?$/, 'is not a valid directory name');
export const siteUid = z.int().min(SITE_UIDS.first).max(SITE_UIDS.last);
const bytes = z.number().int().min(0);

/** The state of the nightly backups of a store or a database service. */
export const backupStatus = z.object({
  state: z.enum(['waiting', 'running', 'done', 'failed']),
  detail: line(300),
  /** When the last successful backup started. Null if there is none. */
  at: instant.nullable(),
  /** What needs an admin although the backup was made, such as a failed prune. */
  warning: line(500).optional(),
  verification: repositoryVerification.optional(),
});
export type BackupStatus = z.infer<typeof backupStatus>;

/** The storage behind a store on the node that hosts it. */
export const storeBacking = z.discriminatedUnion('kind', [
  /** A file system image on the node's own disk. It can grow but never shrink. */
  z.object({ kind: z.literal('image'), sizeBytes: bytes.min(64 * 1024 ** 2) }),
  /** A dedicated disk or volume. It is used only if it is empty or already holds this store. */
  z.object({ kind: z.literal('device'), path: z.string().regex(/^\/dev\/[A-Za-z0-9/_.:+-]{1,200}$/) }),
]);

/** A site's directory on a store. Its project id in the file system is the uid. */
export const storeDirectory = z.object({
  name: directoryName,
  uid: siteUid,
  /** 0 means no limit. */
  quotaBytes: bytes,
  quotaFiles: bytes,
  /** An `archived` directory is renamed and kept intact until it is purged. */
  state: z.enum(['present', 'archived']),
  /**
   * Set while the site is moving here from another store: the copy that may write to this directory, and the node that
   * sends it.
   */
  arrival: z.object({ copyId: id, machineId: id }).optional(),
  /**
   * True if the site is served from another store, so that this directory is left over from a move or is being filled
   * by a move.
   */
  isCopy: z.boolean().optional(),
  /** True if the site has moved away from this directory, and must be locked out of it. */
  isOldCopy: z.boolean().optional(),
  /** True while the directory lacks its lost files, so that backups must leave it out. */
  awaitsRecovery: z.boolean().optional(),
  /** As in the section `sites`. The store's node then closes `mail` to upload accounts. Known to agents since 0.5. */
  hasMailboxes: z.boolean().optional(),
});

/**
 * A site that this node copies from a store that it hosts to another store, in repeated rounds while the files change.
 */
export const siteCopy = z.object({
  id,
  site: directoryName,
  uid: siteUid,
  from: directoryName,
  to: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('own'), store: directoryName }),
    /** Another node hosts the target store, and its agent receives the files. The preferred address is first. */
    z.object({ kind: z.literal('machine'), machineId: id, addresses: z.array(ip).min(1).max(16), port: port.min(1) }),
  ]),
  /**
   * 0 while the site can still be written to. A value n above 0 means that the site is paused on all nodes for the n-th
   * time. The node must then copy the remaining changes and report when both sides match.
   */
  lastRound: z.int().min(0),
});

/**
 * A site that this node copies between two stores that it mounts. This is needed if one store is on an external NFS
 * server, and the node that hosts the other store cannot write to that server. External servers squash root, so the
 * copy runs as the site's user.
 */
export const outsideCopy = z.object({
  id,
  site: directoryName,
  uid: siteUid,
  from: directoryName,
  to: directoryName,
  /** True if the target store is external, in which case this node creates the site's directory there. */
  isToOutside: z.boolean(),
  /** As in `siteCopy`. */
  lastRound: z.int().min(0),
});

/** A store that this node hosts and exports as `/<name>`. Directories that are not listed are left untouched. */
export const keptStore = z.object({
  id,
  name: directoryName,
  /** The number by which NFS clients recognise the file system. It never changes and is never reused. */
  fsid: z.int().min(1).max(2_000_000_000),
  backing: storeBacking,
  /** The clients that may mount the store. Root is not squashed with `isStore`, which only release 0.2 sets. */
  clients: z.array(z.object({ address: ip, isStore: z.boolean() })).max(4096),
  folders: z.array(storeDirectory).max(10_000),
  /**
   * Directories to delete for good, both their archives and, if they still exist, the directories themselves. An old copy
   * has `movedAt`, and is kept if it has changed since then.
   */
  purged: z
    .array(z.object({ name: directoryName, uid: siteUid, movedAt: instant.optional() }))
    .max(10_000)
    .optional(),
  /** For a replicated store, the only address at which it is served. */
  floatingAddress: ip.optional(),
  /**
   * Set if replication has ended and this node's copy continues as the store. The value is the id of that replication.
   */
  heirOf: id.optional(),
});

/** One of the `stores` is replicated to another node. Only the holder of the writer role with this `id` mounts it. */
export const storeReplicaSection = z.object({
  id,
  storeId: id,
  /** This node's end of the replication link. */
  address: ip,
  partner: z.object({ machineId: id, name, address: ip }),
  /** True if the store's data is on this node and is not known to have been replicated yet. */
  isFounder: z.boolean(),
  /** True while replication is being removed. The holder must make sure that it keeps the store. */
  isEnding: z.boolean(),
});

/** A node's report on its copy of a replicated store. */
export const observedReplica = z.object({
  id,
  /** Whether the copy is consistent and could be mounted, even if it is out of date. */
  isWhole: z.boolean(),
  /** Both copies have every write, and the arbiter knows it. */
  isInSync: z.boolean(),
  /** Null if no sync is running. */
  syncPercent: z.int().min(0).max(100).nullable(),
  /**
   * True if this node's copy continues as the store after replication ends, so that the other node can never serve the
   * store again.
   */
  isHeir: z.boolean(),
  /** Why the copy has not grown to its configured size. */
  growthFault: line(300).optional(),
  /** Set while the holder's own disk has failed and DRBD uses the other node's disk. */
  bypassedDiskFault: line(500).optional(),
  /** Whether the last check of the store found nothing else. It is sent with `bypassedDiskFault`. */
  isDiskOnlyFault: z.boolean().optional(),
  /** Whether this node makes backups while it is the holder. */
  makesBackups: z.boolean().optional(),
});

/** The store on which the services of an identity keep their data. */
export const identityStore = z.object({ roleId: id, store: directoryName });

/** A store that this node mounts at `/srv/stores/<name>`. */
export const mountedStore = z.object({
  id,
  name: directoryName,
  source: z.discriminatedUnion('kind', [
    /** This node hosts the store itself. */
    z.object({ kind: z.literal('own') }),
    z.object({
      kind: z.literal('nfs'),
      /** The addresses of the NFS server, preferred first. */
      servers: z.array(ip).min(1).max(16),
      path: z.string().regex(/^\/[^\p{Cc}\s,]{0,1000}$/u, 'is not a valid export path'),
      version: z.enum(['4.2', '4.1', '4.0', '3']),
      /** The expected `fsid` of a store that the cluster hosts. Null accepts whatever the server exports. */
      fsid: z.int().nullable(),
      /** True if the server's address floats between two nodes. */
      isFloating: z.boolean().optional(),
      /** Addresses by which the store may still be mounted, from before it was replicated or used a private network. */
      formerServers: z.array(ip).max(64).optional(),
    }),
  ]),
});

/** The quotas that this node sets on an external NFS server. It reports the outcome and the usage as an `observedStore`. */
export const externalQuotas = z.object({
  /** The id of the store. */
  id,
  name: directoryName,
  servers: z.array(ip).min(1).max(16),
  /** The store's directory on the server itself. */
  path: line(1024).startsWith('/'),
  folders: z.array(storeDirectory).max(10_000),
});

/** A node's report on a store that it hosts, or whose quotas it sets. */
export const observedStore = z.object({
  id,
  state: z.enum(['ready', 'preparing', 'failed']),
  /** An explanation for the admin. */
  detail: line(300),
  since: instant,
  totalBytes: bytes.nullable(),
  freeBytes: bytes.nullable(),
  usedInodesPercent: z.int().min(0).max(100).optional(),
  /** The state stays `ready`, so that the node keeps serving what can be read. */
  isReadOnly: z.boolean().optional(),
  /** Why test writes to a store without a replica fail or hang. The state stays `ready` in this case too. */
  writeFault: line(300).optional(),
  /** The usage of each directory, as the quota counts it. */
  folders: z.array(z.object({ name: directoryName, usedBytes: bytes, usedFiles: bytes })).max(10_000),
  /** True if `folders` is empty only to keep this report small. The last usage still applies. */
  isUsageOmitted: z.boolean().optional(),
  /**
   * Directories that could not be created, moved or put under their quota, although the store itself works. Absent if
   * there are none.
   */
  folderFaults: z
    .array(z.object({ name: line(100), detail: line(300) }))
    .max(100)
    .optional(),
  /** The current names of the archived directories. */
  archives: z.array(line(100)).max(10_000),
  /** The state of the store's backup. Absent if the node does not back it up. */
  backup: backupStatus.optional(),
});

/**
 * A node's report on a store that it mounts. `hung` means that the server does not respond, so nothing that needs the
 * store is served.
 */
export const observedMount = z.object({
  id,
  state: z.enum(['mounted', 'waiting', 'hung', 'stale', 'failed']),
  detail: line(300),
  since: instant,
  /** The total and free space, as the server reports it. Absent if unknown. */
  room: z.object({ totalBytes: bytes, freeBytes: bytes }).optional(),
});

/** The progress of a copy. `near` means that only the changes of the last few seconds are missing. */
export const observedCopy = z.object({
  id,
  state: z.enum(['copying', 'comparing', 'near', 'waiting', 'failed']),
  /** An explanation for the admin. */
  detail: line(300),
  since: instant,
  /** The last requested final round that ended with no differences, or 0 if there was none. */
  lastRound: z.int().min(0),
  /** The progress of the current or last round. */
  percent: z.int().min(0).max(100),
  /** The bytes sent in all rounds so far. */
  copiedBytes: bytes,
  /** The duration of the last complete round. Null if there has been none. */
  roundMs: bytes.nullable(),
});

export type KeptStore = z.infer<typeof keptStore>;
export type StoreReplicaSection = z.infer<typeof storeReplicaSection>;
export type ObservedReplica = z.infer<typeof observedReplica>;
export type ExternalQuotas = z.infer<typeof externalQuotas>;
export type StoreBacking = z.infer<typeof storeBacking>;
export type StoreDirectory = z.infer<typeof storeDirectory>;
export type MountedStore = z.infer<typeof mountedStore>;
export type ObservedStore = z.infer<typeof observedStore>;
export type ObservedMount = z.infer<typeof observedMount>;
export type SiteCopy = z.infer<typeof siteCopy>;
export type OutsideCopy = z.infer<typeof outsideCopy>;
export type ObservedCopy = z.infer<typeof observedCopy>;
