import { ARCHIVE } from './places.js';
import type { FreeSpace } from './default-quotas.js';
import type { ProjectQuota, ProjectUse } from './quotas.js';

/** The NFS server is named after a store, so that its clients keep their locks when that store gains or loses a replica. */
export interface NfsServerIdentity {
  readonly name: string;
  readonly store: string;
  readonly isReplicated: boolean;
}

/** The contents of a store's image file or device. */
export type Backing =
  /** The image file or device does not exist. */
  | { readonly kind: 'absent' }
  | { readonly kind: 'empty'; readonly sizeBytes: number }
  /** This store's own file system. `fileSystemBytes` is how much of the file or device it covers. */
  | { readonly kind: 'ours'; readonly sizeBytes: number; readonly fileSystemBytes: number }
  /** Anything else. `what` describes it, usually with the output of blkid(8). */
  | { readonly kind: 'foreign'; readonly what: string };

export interface ObservedDirectory {
  readonly name: string;
  /** The user of the site that the directory belongs to, also while it is locked. */
  readonly uid: number;
  readonly projectId: number;
  /** `site` admits the site and the web server, and `locked` only root. Any other group or mode is `other`. */
  readonly access: 'site' | 'locked' | 'other';
  /** Whether its directory `mail` keeps upload accounts out. Missing if it has no such directory. */
  readonly isMailClosed?: boolean;
}

export interface ObservedFileSystem {
  readonly backing: Backing;
  readonly isMounted: boolean;
  /** Empty while it is not mounted. */
  readonly folders: readonly ObservedDirectory[];
  /** The archived directories, under their current names. */
  readonly archives: readonly ObservedDirectory[];
  readonly quotas: readonly ProjectUse[];
  /** Missing while it is not mounted. */
  readonly free?: FreeSpace;
}

/** The observed state of a node that hosts stores. */
export interface ObservedStoreServer {
  readonly missingPackages: readonly string[];
  /** Paths that the node exports but that Directorate does not manage. */
  readonly foreignExports: readonly string[];
  readonly hasRoot: boolean;
  readonly settings: string | null;
  readonly exports: string | null;
  /** Each active export, as `/path client`. */
  readonly exported: readonly string[];
  readonly isServing: boolean;
  /** rpc.mountd or nfsdcld has ended. The kernel keeps serving the clients that it knows. */
  readonly hasLostDaemon?: boolean;
  /** Keyed by store name. */
  readonly fileSystems: Readonly<Record<string, ObservedFileSystem>>;
}

/** One change to the node. `store` is absent if the step affects all stores. */
export type StoreServerStep = { readonly store?: string; readonly reason: string } & (
  | { readonly kind: 'make-root' | 'remove-root' | 'stop-serving' }
  | ({ readonly kind: 'serve' } & NfsServerIdentity)
  | { readonly kind: 'make-image' | 'grow-image'; readonly path: string; readonly sizeBytes: number }
  | { readonly kind: 'make-file-system'; readonly source: string; readonly uuid: string }
  | { readonly kind: 'mount-file-system'; readonly source: string; readonly isImage: boolean; readonly target: string }
  | { readonly kind: 'grow-file-system'; readonly target: string }
  | { readonly kind: 'unmount-file-system'; readonly target: string }
  | {
      readonly kind: 'make-folders' | 'mark-folders' | 'reset-folders' | 'lock-folders' | 'close-mail' | 'open-mail';
      readonly target: string;
      readonly folders: readonly { readonly name: string; readonly uid: number }[];
    }
  | { readonly kind: 'move-folder'; readonly target: string; readonly from: string; readonly to: string }
  /** With `unchangedSince`, the step fails and deletes nothing if a file has changed since that instant. */
  | {
      readonly kind: 'delete-archive';
      readonly target: string;
      readonly archive: string;
      readonly unchangedSince?: string | undefined;
    }
  | {
      readonly kind: 'set-quotas';
      /** The step only adjusts default limits, so it repairs no drift. */
      readonly isRoutine?: true;
      readonly target: string;
      readonly quotas: readonly ProjectQuota[];
    }
  | { readonly kind: 'write-settings' | 'write-exports'; readonly text: string }
);

const several = (names: readonly string[]): string =>
  names.length <= 3 ? names.join(' ') : `${names.slice(0, 3).join(' ')} and ${names.length - 3} more`;

/** Describes a step for the user, close to the command that is run. */
export function describeStoreServerStep(step: StoreServerStep): string {
  switch (step.kind) {
    case 'make-root':
      return 'mount the root of the exports';
    case 'remove-root':
      return 'umount the root of the exports';
    case 'serve':
      return 'start the NFS server';
    case 'stop-serving':
      return 'stop the NFS server';
    case 'make-image':
    case 'grow-image':
      return `truncate -s ${step.sizeBytes} ${step.path}`;
    case 'make-file-system':
      return `mkfs.ext4 -U ${step.uuid} ${step.source}`;
    case 'mount-file-system':
      return `mount ${step.source} ${step.target}`;
    case 'grow-file-system':
      return `resize2fs ${step.target}`;
    case 'unmount-file-system':
      return `umount ${step.target}`;
    case 'make-folders':
      return `create directories in ${step.target}: ${several(step.folders.map(({ name }) => name))}`;
    case 'mark-folders':
      return `assign quota projects to directories in ${step.target}: ${several(step.folders.map(({ name }) => name))}`;
    case 'reset-folders':
      return `reset the owner and mode of directories in ${step.target}: ${several(step.folders.map(({ name }) => name))}`;
    case 'lock-folders':
      return `lock old copies in ${step.target}: ${several(step.folders.map(({ name }) => name))}`;
    case 'close-mail':
      return `close mail to upload accounts in ${step.target}: ${several(step.folders.map(({ name }) => name))}`;
    case 'open-mail':
      return `give mail back to its sites in ${step.target}: ${several(step.folders.map(({ name }) => name))}`;
    case 'move-folder':
      return `mv ${step.target}/${step.from} ${step.target}/${step.to}`;
    case 'delete-archive':
      return `rm -r ${step.target}/${ARCHIVE}/${step.archive}`;
    case 'set-quotas':
      return `setquota -P in ${step.target}: ${several(step.quotas.map(({ projectId }) => String(projectId)))}`;
    case 'write-settings':
      return 'write the settings of the NFS server';
    case 'write-exports':
      return 'write the exports and exportfs -ra';
  }
}
