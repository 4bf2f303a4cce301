import type { Duplex } from 'node:stream';
import type { KeptStore } from '#libs/contracts';
import type { KeeperStep, Mount, MountStep, ObservedKeeper } from '#libs/storage';

/** The machine as a keeper of stores: file systems, exports, quotas. */
export interface KeeperPort {
  /** `others`: names of further stores of which only counts whether they are mounted. */
  observe(stores: readonly KeptStore[], others: readonly string[]): Promise<ObservedKeeper>;
  /** Does one step; throws DomainError with the tool's own words. */
  apply(step: KeeperStep): Promise<void>;
  /** Room in a mounted store; null when it is not mounted. */
  room(store: string): Promise<Room | null>;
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
