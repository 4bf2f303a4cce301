import { DomainError } from '#libs/errors';
import type {
  Accounts,
  CgroupCounters,
  CgroupLimits,
  CgroupPort,
  OwnedDirectory,
  PortHolder,
  SandboxPort,
  SitePort,
  UserProcess,
  WebPrograms,
} from '#libs/host';

/** Users, links and servers in memory. */
export class FakeSites implements SitePort {
  readonly users = new Map([['root', 0], ['www-data', 33]]); // prettier-ignore
  readonly groups = new Map([['root', 0], ['www-data', 33]]); // prettier-ignore
  /** The target of each link, or null for a file or directory. */
  readonly paths = new Map<string, string | null>();
  readonly shared = new Map<string, string>();
  /** What was changed, in order. */
  readonly history: string[] = [];
  installed: WebPrograms = { nginx: '/usr/sbin/nginx', phpFpm: new Map([['8.2', '/usr/sbin/php-fpm8.2']]) };
  /** If set, creating a directory on an external NFS server fails with this message. */
  outsideRefusal: string | null = null;
  /** The directories on external NFS servers whose owner or mode is wrong. */
  readonly alteredPaths = new Set<string>();
  /** The errors that nginx reports for the next configuration tests. */
  objections: (string | null)[] = [];
  listening: PortHolder[] = [];
  running: UserProcess[] = [];
  /** If set, the host has no usable cgroups, for this reason. */
  cgroupProblem: string | null = null;
  readonly longCachingMounts = new Set<string>();
  /** If set, the host cannot sandbox, for this reason. */
  sandboxProblem: string | null = null;
  /** The limits and counters of each cgroup, by user. */
  readonly limits = new Map<string, CgroupLimits>();
  readonly counters = new Map<string, CgroupCounters>();

  accounts(): Promise<Accounts> {
    return Promise.resolve({ users: new Map(this.users), groups: new Map(this.groups) });
  }

  addUser({ name, uid }: Parameters<SitePort['addUser']>[0]): Promise<void> {
    if (this.users.has(name)) return Promise.reject(new DomainError('command-failed', `useradd: user ${name} exists`));
    this.users.set(name, uid);
    this.groups.set(name, uid);
    return this.did(`add user ${name}`);
  }

  removeUser(name: string): Promise<void> {
    this.users.delete(name);
    this.groups.delete(name);
    return this.did(`remove user ${name}`);
  }

  entries(folder: string): Promise<ReadonlyMap<string, string | null>> {
    const within = [...this.paths, ...[...this.shared.keys()].map((path) => [path, null] as const)]
      .filter(([path]) => path.startsWith(`${folder}/`))
      .map(([path, target]) => [path.slice(folder.length + 1), target] as const);
    return Promise.resolve(new Map(within.filter(([name]) => !name.includes('/'))));
  }

  setLink(path: string, target: string): Promise<void> {
    this.paths.set(path, target);
    return this.did(`link ${path} -> ${target}`);
  }

  remove(path: string): Promise<void> {
    this.paths.delete(path);
    this.shared.delete(path);
    return this.did(`remove ${path}`);
  }

  rename(path: string, other: string): Promise<void> {
    this.paths.set(other, this.paths.get(path) ?? null);
    this.paths.delete(path);
    return this.did(`rename ${path} ${other}`);
  }

  share(path: string, text: string): Promise<void> {
    this.shared.set(path, text);
    return this.did(`write ${path}`);
  }

  makeFolder(): Promise<void> {
    return Promise.resolve();
  }

  makeFolderAs(uid: number, path: string): Promise<void> {
    return this.did(`mkdir ${path} as ${uid}`);
  }

  makeExternalDirectory(uid: number, path: string): Promise<string | null> {
    if (this.outsideRefusal !== null) return Promise.reject(new DomainError('command-failed', this.outsideRefusal));
    this.alteredPaths.delete(path);
    return this.did(`mkdir outside ${path} as ${uid}`).then(() => null);
  }

  findAlteredDirectories(directories: readonly OwnedDirectory[]): Promise<readonly OwnedDirectory[]> {
    return Promise.resolve(directories.filter(({ path }) => this.alteredPaths.has(path)));
  }

  closeExternalCopy(uid: number, path: string): Promise<void> {
    this.alteredPaths.add(path);
    return this.did(`close ${path} as ${uid}`);
  }

  findOpenCopies(_copies: readonly OwnedDirectory[]): Promise<readonly OwnedDirectory[]> {
    return Promise.resolve([]);
  }

  programs(): Promise<WebPrograms> {
    return Promise.resolve(this.installed);
  }

  objection(program: string): Promise<string | null> {
    void this.did(`test ${program}`);
    return Promise.resolve(this.objections.shift() ?? null);
  }

  holders(ports: readonly number[]): Promise<readonly PortHolder[]> {
    return Promise.resolve(this.listening.filter(({ port }) => ports.includes(port)));
  }

  setPackagedNginx(isOn: boolean): Promise<void> {
    if (!isOn) this.listening = this.listening.filter(({ isFreshNginx }) => !isFreshNginx);
    return this.did(`nginx of the package ${isOn ? 'on' : 'off'}`);
  }

  processesOf(uids: ReadonlySet<number>): Promise<UserProcess[]> {
    return Promise.resolve(this.running.filter(({ uid }) => uids.has(uid)));
  }

  hasQueuedConnections(): Promise<boolean> {
    return Promise.resolve(false);
  }

  letProgramsEnd(): Promise<void> {
    return Promise.resolve();
  }

  killAllOf(uids: ReadonlySet<number>): Promise<void> {
    this.running = this.running.filter(({ uid }) => !uids.has(uid));
    return this.did(`kill ${[...uids].join(' ')}`);
  }

  async findProcessGeneration(uids: ReadonlySet<number>): ReturnType<SitePort['findProcessGeneration']> {
    const members = await this.processesOf(uids);
    const listLiving = (): UserProcess[] => members.filter((member) => this.running.includes(member));
    const end = (ended: readonly UserProcess[]): void => {
      this.running = this.running.filter((one) => !ended.includes(one));
    };
    return {
      letPhpEnd: () => end(members.filter(({ isPhp }) => isPhp)),
      hasPhp: () => listLiving().some(({ isPhp }) => isPhp),
      kill: () => end(members),
      listLivingUids: () => new Set(listLiving().map(({ uid }) => uid)),
    };
  }

  flush(store: string): Promise<void> {
    return this.did(`flush ${store}`);
  }

  refreshCache(store: string, names: readonly string[]): Promise<void> {
    return this.did(`refresh ${store}: ${names.join(' ')}`);
  }

  putLogAside(): Promise<boolean> {
    return Promise.resolve(false);
  }

  readLog(path: string, fromByte: number | null): ReturnType<SitePort['readLog']> {
    const text = this.shared.get(path) ?? '';
    return Promise.resolve({ text: text.slice(fromByte ?? text.length), size: text.length });
  }

  readHtaccessFiles(): ReturnType<SitePort['readHtaccessFiles']> {
    return Promise.resolve({ files: [], isComplete: true });
  }

  findRootFault(): ReturnType<SitePort['findRootFault']> {
    return Promise.resolve(null);
  }

  makeUnlistedFolder(): Promise<void> {
    return Promise.resolve();
  }

  listLongCachingMounts(): Promise<ReadonlySet<string>> {
    return Promise.resolve(new Set(this.longCachingMounts));
  }

  sandboxes(directory: string): SandboxPort {
    return {
      findObstacle: () => Promise.resolve(this.sandboxProblem),
      refreshNodeView: () => Promise.resolve('bubblewrap\t/usr/bin/bwrap\n'),
      endBelow: (store) => this.did(`end the sandboxes below ${store}`),
      clear: () => {
        for (const path of this.shared.keys()) if (path.startsWith(`${directory}/`)) this.shared.delete(path);
        return Promise.resolve();
      },
    };
  }

  cgroups(): CgroupPort {
    const none = { memoryMegabytes: 0, cpuPercent: 0, processes: 0 };
    return {
      prepare: () => Promise.resolve(this.cgroupProblem),
      limit: (user, limits) => Promise.resolve(void this.limits.set(user, limits)),
      joinFiles: (user) => [`/cgroup/${user}/cgroup.procs`],
      readCounters: (user) => Promise.resolve(this.limits.has(user) ? (this.counters.get(user) ?? none) : null),
      keep: (users) => {
        for (const user of this.limits.keys()) if (!users.has(user)) this.limits.delete(user);
        return Promise.resolve();
      },
    };
  }

  private did(what: string): Promise<void> {
    this.history.push(what);
    return Promise.resolve();
  }
}
