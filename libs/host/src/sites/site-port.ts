/** Names and numbers of this machine's users and groups: passwd(5), group(5). */
export interface Accounts {
  readonly users: ReadonlyMap<string, number>;
  readonly groups: ReadonlyMap<string, number>;
}

/** Who listens on a port. */
export interface PortHolder {
  readonly port: number;
  readonly pid: number;
  /** As the kernel names it, `apache2`. */
  readonly program: string;
  /** Its systemd unit, `apache2.service`; null: it has none. */
  readonly unit: string | null;
  /** It is the service of Debian's package nginx, and serves nothing but the page that came with it. */
  readonly isFreshNginx: boolean;
}

export interface UserProcess {
  readonly pid: number;
  readonly uid: number;
  /** One of PHP-FPM, which begins another in its place when it ends. */
  readonly isPhp: boolean;
}

/** Servers that are installed, as absolute paths. */
export interface WebPrograms {
  readonly nginx: string | null;
  readonly phpFpm: string | null;
}

/**
 * What it takes to serve sites. Nothing in this process ever follows a link: behind it may be a store whose server does not answer, and
 * then the whole process would wait.
 */
export interface SitePort {
  accounts(): Promise<Accounts>;
  /** Makes a user with a group of the same number who cannot log in; the home is not touched. */
  addUser(user: { readonly name: string; readonly uid: number; readonly home: string }): Promise<void>;
  removeUser(name: string): Promise<void>;
  /** What is in a folder: the target of each link, null for anything else. A folder that is not there is empty. */
  entries(folder: string): Promise<ReadonlyMap<string, string | null>>;
  /** Makes a link, or lets it lead elsewhere in one step. */
  setLink(path: string, target: string): Promise<void>;
  /** Removes a link or file. */
  remove(path: string): Promise<void>;
  /** Gives a file another name. */
  rename(path: string, other: string): Promise<void>;
  /** Replaces a file in one step that all may read, or only root and a group. For files that are made anew after a restart: it is not synced. */
  share(path: string, text: string, group?: number): Promise<void>;
  /** A folder that all may enter, or only root and a group. */
  makeFolder(path: string, group?: number): Promise<void>;
  /** A folder that only this user reads, made by a program that runs as that user and is ended if it takes long. */
  makeFolderAs(uid: number, path: string): Promise<void>;
  /** The folder of a site on a store that somebody else keeps; what is there stays. Rejects with what to do on the filer. */
  makeOutsideFolder(uid: number, path: string): Promise<void>;
  programs(): Promise<WebPrograms>;
  /** What a server says against a configuration; null: it takes it. */
  objection(program: string, args: readonly string[]): Promise<string | null>;
  holders(ports: readonly number[]): Promise<readonly PortHolder[]>;
  /** Ends the service of Debian's package nginx for good, or brings it back. */
  setPackagedNginx(isOn: boolean): Promise<void>;
  /** Processes that run as one of these users. */
  processesOf(uids: ReadonlySet<number>): Promise<readonly UserProcess[]>;
  /** Whether somebody stands in line at one of these sockets, and no program has taken him yet. */
  hasLineAt(sockets: readonly string[]): Promise<boolean>;
  /** Lets each process of PHP-FPM that runs as one of these users finish what it does, and end then. */
  letProgramsEnd(uids: ReadonlySet<number>): Promise<void>;
  /** Ends processes of these users at once. */
  killAllOf(uids: ReadonlySet<number>): Promise<void>;
  /** Sends what was written to a store to its server, if it has one, and waits until it has it. */
  flush(store: string): Promise<void>;
  /** Asks the server of a store, if it has one, which folders it has now: this machine believes for up to a minute what it saw. */
  lookAnew(store: string): Promise<void>;
  /** Puts a log aside as `.1` when it is larger; true: its writer has to open it anew. */
  putLogAside(path: string, maxBytes: number): Promise<boolean>;
}
