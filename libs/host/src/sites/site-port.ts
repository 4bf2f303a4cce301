import type { RootFault } from '#libs/contracts';
import type { SandboxPort } from '../sandbox/linux-sandboxes.js';
import type { DocumentRoot } from './document-root.js';
import type { FoundHtaccessFiles } from './htaccess-files.js';
import type { CgroupPort } from './site-cgroups.js';

/** The names and ids of this node's users and groups, from passwd(5) and group(5). */
export interface Accounts {
  readonly users: ReadonlyMap<string, number>;
  readonly groups: ReadonlyMap<string, number>;
}

/** A process that listens on a port. */
export interface PortHolder {
  readonly port: number;
  readonly pid: number;
  /** The process name as the kernel reports it, such as `apache2`. */
  readonly program: string;
  /** Its systemd unit, such as `apache2.service`. Null if it has none. */
  readonly unit: string | null;
  /** True if this is the service of Debian's nginx package and serves only the default page. */
  readonly isFreshNginx: boolean;
}

export interface UserProcess {
  readonly pid: number;
  readonly uid: number;
  /** True for a PHP-FPM master or worker. */
  readonly isPhp: boolean;
  readonly isApache?: boolean;
}

/** The processes that some sites had at one moment, with all that these start in their sandboxes. */
export interface ProcessGeneration {
  /** Asks PHP-FPM to finish its requests and then exit. */
  letPhpEnd(): void;
  hasPhp(): boolean;
  kill(): void;
  listLivingUids(): ReadonlySet<number>;
}

/** The absolute paths of the installed servers. */
export interface WebPrograms {
  readonly nginx: string | null;
  /** By version, such as `8.2`, from the oldest to the newest. */
  readonly phpFpm: ReadonlyMap<string, string>;
  readonly apache?: string | undefined;
  readonly hasMsmtp?: boolean;
  readonly hasPostfix?: boolean;
}

/** The directory of a site on a store, with the site's user. */
export interface OwnedDirectory {
  readonly path: string;
  readonly uid: number;
}

/**
 * The system operations needed to serve sites. They never follow a symbolic link in the agent's own process, because
 * the link may lead to an unresponsive NFS server, which would block the whole agent.
 */
export interface SitePort {
  accounts(): Promise<Accounts>;
  /** Creates a user who cannot log in, and a group with the same id. The home directory is not touched. */
  addUser(user: { readonly name: string; readonly uid: number; readonly home: string }): Promise<void>;
  removeUser(name: string): Promise<void>;
  /**
   * Lists a directory, with the target of each link and null for other entries. A missing directory counts as empty.
   */
  entries(folder: string): Promise<ReadonlyMap<string, string | null>>;
  /** Creates a link, or changes its target atomically. */
  setLink(path: string, target: string): Promise<void>;
  /** Removes a link or file. */
  remove(path: string): Promise<void>;
  /** Renames a file. */
  rename(path: string, other: string): Promise<void>;
  /**
   * Atomically replaces a file that everyone may read, or only root and `group`. It is not synced, so use it only for
   * files that are rewritten after a reboot.
   */
  share(path: string, text: string, group?: number): Promise<void>;
  /** Creates a directory that everyone may enter, or only root and `group`. */
  makeFolder(path: string, group?: number): Promise<void>;
  /** Creates a directory that everyone may pass through, but only root may list. */
  makeUnlistedFolder(path: string): Promise<void>;
  /** Creates a directory that only this user can read. It runs mkdir(1) as that user, with a timeout. */
  makeFolderAs(uid: number, path: string): Promise<void>;
  /**
   * Creates a site's directory on an external NFS server, keeping existing files. An error says what to do on that
   * server. Returns a warning if the server keeps a wrong group or mode, and otherwise null.
   */
  makeExternalDirectory(uid: number, path: string): Promise<string | null>;
  /** Returns the directories whose owner, group or mode is wrong, or that were replaced with something else. */
  findAlteredDirectories(directories: readonly OwnedDirectory[]): Promise<readonly OwnedDirectory[]>;
  /** Takes all permissions from a moved site's directory on an external NFS server, until it is created again. */
  closeExternalCopy(uid: number, path: string): Promise<void>;
  /** Returns the old copies that still belong to their sites. This node no longer lets a site into the others. */
  findOpenCopies(copies: readonly OwnedDirectory[]): Promise<readonly OwnedDirectory[]>;
  programs(): Promise<WebPrograms>;
  /** Runs a server's configuration test. Returns its error message, or null if the configuration is valid. */
  objection(program: string, args: readonly string[], env?: Readonly<Record<string, string>>): Promise<string | null>;
  holders(ports: readonly number[]): Promise<readonly PortHolder[]>;
  /** Disables and stops the service of Debian's nginx package, or enables and starts it. */
  setPackagedNginx(isOn: boolean): Promise<void>;
  /** Processes that run as one of these users. */
  processesOf(uids: ReadonlySet<number>): Promise<readonly UserProcess[]>;
  /** Whether any of these sockets has a queued connection that no process has accepted yet. */
  hasQueuedConnections(sockets: readonly string[]): Promise<boolean>;
  /** Asks each PHP-FPM process of these users to finish its requests and then exit. */
  letProgramsEnd(uids: ReadonlySet<number>): Promise<void>;
  /** Kills all processes of these users immediately. */
  killAllOf(uids: ReadonlySet<number>): Promise<void>;
  findProcessGeneration(uids: ReadonlySet<number>): Promise<ProcessGeneration>;
  /** Flushes cached writes to a store's NFS server and waits for them. Does nothing for a local store. */
  flush(store: string): Promise<void>;
  /**
   * Refreshes the list of a store's directories, and the permissions of the named ones, from its NFS server. The client
   * otherwise caches them for up to a minute.
   */
  refreshCache(store: string, names: readonly string[]): Promise<void>;
  /**
   * Renames a log to `.1` if it exceeds `maxBytes`. Returns true if it did, in which case its writer must reopen it.
   */
  putLogAside(path: string, maxBytes: number): Promise<boolean>;
  /** Returns the size of a log, and the last 64 KiB of what follows `fromByte`. With null, it returns no text. */
  readLog(path: string, fromByte: number | null): Promise<{ readonly text: string; readonly size: number }>;
  /** Reads the `.htaccess` files below a site's document root, as the site's user and with a timeout. */
  readHtaccessFiles(uid: number, root: string): Promise<FoundHtaccessFiles>;
  /** Returns why nginx cannot read a site's home page, or null. It asks as the site's user, and with a timeout. */
  findRootFault(root: DocumentRoot): Promise<RootFault | null>;
  /** Lists the NFS mounts that can take more than a few seconds to show that another node has changed a file. */
  listLongCachingMounts(): Promise<ReadonlySet<string>>;
  /** The sites' control groups below a parent with this name. */
  cgroups(name: string): CgroupPort;
  /** The sandboxes whose files are in this directory. */
  sandboxes(directory: string): SandboxPort;
}
