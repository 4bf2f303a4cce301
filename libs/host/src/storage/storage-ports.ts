import type { Duplex } from 'node:stream';
import type { KeptStore } from '#libs/contracts';
import type {
  DrbdLink,
  DrbdStatus,
  StoreServerStep,
  Mount,
  MountStep,
  NfsClient,
  ObservedStoreServer,
} from '#libs/storage';

/** The system operations for hosting stores: file systems, exports and quotas. */
export interface StoreServerPort {
  /** `others` names further stores, for which only the mount state is read. */
  observe(stores: readonly KeptStore[], others: readonly string[]): Promise<ObservedStoreServer>;
  /** Applies one step. Throws a DomainError with the tool's error message. */
  apply(step: StoreServerStep): Promise<void>;
  /** Returns the size and free space of a store, or null if it is not mounted. */
  room(store: string): Promise<DiskSpace | null>;
  /** Writes and syncs a small file in a store, if it is mounted. Stays pending while the disk hangs. */
  testWrite(store: string): Promise<void>;
  /** Closes the NFS connections on which the client has sent nothing for a whole NFS lease. Returns those clients. */
  closeSilentConnections(): Promise<readonly string[]>;
}

/** The clients of a replicated store's NFS server. The asynchronous methods stay pending while the store's disk hangs. */
export interface NfsClientsPort {
  list(): readonly NfsClient[];
  /** Whether the server opens no files yet, because it waits for its former clients to reclaim their locks. */
  isInGracePeriod(): boolean;
  /** Reads the text that is kept on the store next to the server's records. Null if there is none. */
  readNote(store: string): Promise<string | null>;
  writeNote(store: string, text: string): Promise<void>;
  /**
   * Makes the server forget these clients before its next start. Throws if that is not possible, also after it has put
   * damaged records aside.
   */
  prepareRecords(store: string, deadNames: readonly string[]): Promise<void>;
}

/** This node's copy of a replicated store. */
export interface ReplicaCopy {
  readonly replicaId: string;
  readonly store: KeptStore;
  readonly link: DrbdLink;
}

/**
 * DRBD under a store. The synchronous methods must work even while calls into a suspended store block the whole thread
 * pool.
 */
export interface ReplicaPort {
  status(): DrbdStatus | null;
  /** The id of the replica that DRBD is configured for on this node. Null if there is none. */
  configuredId(): string | null;
  /** Lists the metadata of each replica that this node's copy of a store has belonged to. */
  metadataOf(storeId: string): readonly { readonly replicaId: string; readonly path: string }[];
  removeMetadata(storeId: string): Promise<void>;
  /** Reads the id that is stored next to the metadata. It is null for a copy that release 0.2 made. */
  readCopyId(copy: ReplicaCopy): { readonly copyId: string | null; readonly path: string };
  /** Throws unless DRBD is attached to the files that get the id. */
  writeCopyId(copy: ReplicaCopy, copyId: string): Promise<void>;
  /** False if the files at the copy's paths are not the ones in use, for example after a disk was mounted over them. */
  isAttachedTo(copy: ReplicaCopy): Promise<boolean>;
  /** Throws if this node cannot hold a copy of the store. */
  examine(store: KeptStore): Promise<{ readonly hasStore: boolean; readonly sizeBytes: number }>;
  /**
   * Attaches the copy, creating whatever is missing. A copy that is new or has lost its file system is marked
   * inconsistent.
   */
  attach(copy: ReplicaCopy): Promise<void>;
  /** If `yields` is set and both copies were written to, this copy is overwritten. */
  connect(copy: ReplicaCopy, yields: boolean): Promise<void>;
  /** Disconnects without notifying the peer, as if the cable were cut. */
  disconnect(): Promise<void>;
  /** Disconnects in agreement with the peer. If the peer is primary, this copy is marked as outdated first. */
  disconnectGracefully(): Promise<void>;
  /** If `isFirst` is set, this copy's data is declared valid, whatever the metadata says. */
  promote(isFirst: boolean): Promise<void>;
  demote(): Promise<void>;
  resume(): Promise<void>;
  /** Returns the size of the DRBD device, or 0 if there is none. */
  readSizeBytes(): number;
  /** Resizes DRBD after its image or device has grown. Both nodes must do this while they are connected. */
  grow(copy: ReplicaCopy): Promise<void>;
  down(): Promise<void>;
  /** Sets up the stopped NFS server of a standby, so that a failover only has to start it. */
  prepareServer(store: KeptStore): Promise<void>;
  /** Undoes the setup of the NFS server for a replicated store. */
  resetServer(): Promise<void>;
  /** Lists the pending fencing requests, in which the kernel asks whether it may write without the peer. */
  questions(): readonly string[];
  answer(question: string, isGranted: boolean): void;
  /** Calls `listener` when a fencing request may have arrived, until the signal is aborted. It can miss one. */
  watchQuestions(listener: () => void, signal: AbortSignal): void;
  /** Writes and syncs a small file in a mounted store, from a child process. Stays pending while the disk hangs. */
  testWrite(store: string): Promise<void>;
  /** Kills the local processes that use a store hosted here. */
  endUsers(store: string): void;
  /** Never unmounts lazily, so the device is free afterwards. */
  unmount(store: string): Promise<void>;
}

/** The size of a file system, and the space available to unprivileged users. */
export interface DiskSpace {
  readonly totalBytes: number;
  readonly freeBytes: number;
  readonly usedInodesPercent?: number;
  readonly isReadOnly?: boolean;
}

/** The result of checking a mount. `words` is the error message for a stale one. */
export type MountAnswer =
  | { readonly kind: 'working'; readonly room: DiskSpace }
  | { readonly kind: 'hung' }
  | { readonly kind: 'stale'; readonly words: string };

/**
 * Lists and changes mounts. Every method has a time limit, whereas a direct file system call under a hung mount blocks
 * until the server answers again.
 */
export interface MountPort {
  /** Returns the Debian packages that mounting needs and that are not installed. */
  missingPackages(): Promise<readonly string[]>;
  list(): Promise<readonly Mount[]>;
  /** Applies one step, using the first server that answers. Throws a DomainError with the tool's error message. */
  apply(step: MountStep): Promise<void>;
  /** Checks whether each mount answers. Returns a result for all of them shortly after `limitMs` at the latest. */
  probe(targets: readonly string[], limitMs: number): Promise<ReadonlyMap<string, MountAnswer>>;
  /** Whether the server accepts connections on the NFS port. */
  reaches(server: string): Promise<boolean>;
  /**
   * Resets the NFS connections on which the server no longer acknowledges data, and returns whether there was one. The
   * kernel then connects again, and open files stay open.
   */
  resetStalledConnections(server: string): Promise<boolean>;
  /**
   * Moves the NFS connections from one address to another. Open files stay open. It can time out while the kernel is
   * trying to connect, and may then be repeated.
   */
  redirect(from: string, to: string): Promise<void>;
  /** Returns the fsid of an export without mounting it, or null if the server does not report it. */
  fsidAt(server: string, path: string): Promise<string | null>;
}

/** One pass over all files of a directory. */
export interface CopyRound {
  readonly from: string;
  /** A directory on this node, or a function that connects to the receiving node. */
  readonly to: string | (() => Promise<Duplex>);
  /** How changed files are detected. With `changedSince`, only files changed since then are compared, by checksum. */
  readonly compare: 'times' | 'checksums' | { readonly changedSince: Date };
  /**
   * The uid that copies the files; root if absent. With a uid, both directories may be on NFS, and this node's NFS
   * cache is bypassed. Owners, ACLs and extended attributes are then not copied, and all files belong to that user.
   */
  readonly asUser?: number;
  readonly onProgress: (progress: { readonly copiedBytes: number; readonly percent: number }) => void;
  readonly signal: AbortSignal;
}
/** `isWhole` is true if no file vanished during the round. */
export interface CopiedRound {
  readonly copiedBytes: number;
  readonly isWhole: boolean;
}

/** Copies a directory with all file properties: owners, permissions, times, links, holes and extended attributes. */
export interface CopyPort {
  missingPackages(): Promise<readonly string[]>;
  /**
   * Whether a site's directory is complete, judging by its owner, which is set last. Does not block on an unresponsive
   * server.
   */
  isMade(folder: string, uid: number): Promise<boolean>;
  /** Creates a site's directory on an external NFS server, keeping existing files. */
  makeOutside(folder: string, uid: number): Promise<void>;
  /**
   * Resolves when the copy is on disk. Throws a DomainError: `capacity` if space runs out, otherwise `command-failed`.
   */
  copy(round: CopyRound): Promise<CopiedRound>;
  /** Lets the other end of a connection write to this directory and nowhere else. */
  receive(folder: string, connection: Duplex): Promise<void>;
}
