import type { Duplex } from 'node:stream';
import type { KeptStore } from '#libs/contracts';
import type { DrbdLink, DrbdStatus, KeeperStep, Mount, MountStep, ObservedKeeper } from '#libs/storage';

/** The machine as a keeper of stores: file systems, exports, quotas. */
export interface KeeperPort {
  /** `others`: names of further stores of which only counts whether they are mounted. */
  observe(stores: readonly KeptStore[], others: readonly string[]): Promise<ObservedKeeper>;
  /** Does one step; throws DomainError with the tool's own words. */
  apply(step: KeeperStep): Promise<void>;
  /** Room in a mounted store; null when it is not mounted. */
  room(store: string): Promise<Room | null>;
}

/** This machine's copy of a replicated store. */
export interface ReplicaCopy {
  readonly replicaId: string;
  readonly store: KeptStore;
  readonly link: DrbdLink;
}

/** DRBD below a store. What is synchronous here must work while calls into a suspended store hold all threads of the pool. */
export interface ReplicaPort {
  status(): DrbdStatus | null;
  /** The replica that DRBD was last set up for here; null: none, or it was taken down. */
  configuredId(): string | null;
  /** The metadata of each replica that this machine's copy of a store has been a part of. */
  metadataOf(storeId: string): readonly { readonly replicaId: string; readonly path: string }[];
  removeMetadata(storeId: string): Promise<void>;
  /** Throws what keeps the machine from having a copy. */
  examine(store: KeptStore): Promise<{ readonly hasStore: boolean; readonly sizeBytes: number }>;
  /** Makes what is missing. A copy that is new, or has lost its file system, is inconsistent. */
  attach(copy: ReplicaCopy): Promise<void>;
  /** `yields`: if both copies were written to, this one is overwritten. */
  connect(copy: ReplicaCopy, yields: boolean): Promise<void>;
  /** Without a word to the peer, as a cut cable does. */
  disconnect(): Promise<void>;
  /** `isFirst`: its data counts, whatever the metadata says. */
  promote(isFirst: boolean): Promise<void>;
  demote(): Promise<void>;
  resume(): Promise<void>;
  /** Follows an image or device that has grown; both machines must, while they are connected. */
  grow(copy: ReplicaCopy): Promise<void>;
  down(): Promise<void>;
  /** Each is the kernel waiting to hear whether it may write without the peer. */
  questions(): readonly string[];
  answer(question: string, isGranted: boolean): void;
  /** Kills the programs of this machine that work in a kept store. */
  endUsers(store: string): void;
  /** Never lazily: the device is free afterwards. */
  unmount(store: string): Promise<void>;
}

/** Room in a file system, for somebody without privileges. */
export interface Room {
  readonly totalBytes: number;
  readonly freeBytes: number;
}

/** How a mounted folder answers. `words`: what was said of a stale one. */
export type MountAnswer =
  | { readonly kind: 'working'; readonly room: Room }
  | { readonly kind: 'hung' }
  | { readonly kind: 'stale'; readonly words: string };

/**
 * What is mounted, and by whom. Nothing here waits for a server that is silent for longer than it says: whoever calls the file system himself
 * below such a mount hangs as long as the server does.
 */
export interface MountPort {
  /** Debian packages that mounting needs and that are not there. */
  missingPackages(): Promise<readonly string[]>;
  list(): Promise<readonly Mount[]>;
  /** Does one step; throws DomainError with the tool's own words. Of several servers the first that answers is taken. */
  apply(step: MountStep): Promise<void>;
  /** Asks each mounted folder for its file system; each has an answer soon after the limit. */
  look(targets: readonly string[], limitMs: number): Promise<ReadonlyMap<string, MountAnswer>>;
  /** Whether something answers at the server's port of NFS. */
  reaches(server: string): Promise<boolean>;
  /** Connections of NFS to one address are made anew to another, or to the same; open files stay open. */
  redirect(from: string, to: string): Promise<void>;
  /** Which file system a server exports at a path, asked without a mount; null: it does not tell. */
  fsidAt(server: string, path: string): Promise<string | null>;
}

/** One time through all files of a folder. */
export interface CopyRound {
  readonly from: string;
  /** Another folder of this machine, or a new connection to whoever takes the files. */
  readonly to: string | (() => Promise<Duplex>);
  /** By which the files are found that differ; `changedSince`: only those, each by its checksum. */
  readonly compare: 'times' | 'checksums' | { readonly changedSince: Date };
  /**
   * The user who copies; absent: root. Then both folders may be on stores of other machines, and are seen as their servers have them now, not as
   * this machine remembers them. Owners, ACLs and attributes are not copied: all of it belongs to that user.
   */
  readonly asUser?: number;
  readonly onProgress: (progress: { readonly copiedBytes: number; readonly percent: number }) => void;
  readonly signal: AbortSignal;
}
/** `isWhole`: no file went away meanwhile. */
export interface CopiedRound {
  readonly copiedBytes: number;
  readonly isWhole: boolean;
}

/** Copies a folder with all that its files have: owners, rights, times, links, holes, attributes. */
export interface CopyPort {
  missingPackages(): Promise<readonly string[]>;
  /** Whether a site's folder was made to its end: its owner is given last. Waits for no server that is silent. */
  isMade(folder: string, uid: number): Promise<boolean>;
  /** Makes a site's folder on a filer outside; what is there stays. */
  makeOutside(folder: string, uid: number): Promise<void>;
  /** Resolves when the copy is on the disk. Throws DomainError `capacity` when there is no room, else `command-failed`. */
  copy(round: CopyRound): Promise<CopiedRound>;
  /** Lets the other end of a connection write to this folder, and to no other. */
  receive(folder: string, connection: Duplex): Promise<void>;
}
