import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf } from '#libs/errors';
import { atOnce } from '../files/at-once.js';

export interface CgroupLimits {
  readonly memoryMegabytes: number;
  /** 100 is one core. 0 means no limit. */
  readonly cpuPercent: number;
  readonly processes: number;
}

/** How often each limit has taken effect: processes killed, periods throttled and forks refused. */
export type CgroupCounters = Readonly<Record<keyof CgroupLimits, number>>;

/** The control groups of sites, one for each user; see cgroups(7). */
export interface CgroupPort {
  /** Creates the parent of the sites' groups. Returns why the host cannot enforce limits, or null if it can. */
  prepare(): Promise<string | null>;
  /** Creates a site's group if it is missing, and sets its limits. They apply to running processes at once. */
  limit(user: string, limits: CgroupLimits): Promise<void>;
  /** The files to which a process writes its pid to join a site's group. */
  joinFiles(user: string): readonly string[];
  /** Returns null if the group does not exist. */
  readCounters(user: string): Promise<CgroupCounters | null>;
  /** Removes the empty groups of all other users, and the parent if no group is left. */
  keep(users: ReadonlySet<string>): Promise<void>;
}

const CONTROLLERS = ['memory', 'cpu', 'pids'] as const;
type Controller = (typeof CONTROLLERS)[number];
const CPU_PERIOD_MICROSECONDS = 100_000;
/** Keeps a site's name from colliding with a file of the cgroup file system, such as `tasks`. */
const PREFIX = 'site-';

/** Keeps the groups below `name`: at the top of cgroup v2, or with v1 below the groups of this process. */
export class SiteCgroups implements CgroupPort {
  private readonly isUnified: boolean;
  private readonly parents: Readonly<Record<Controller, string>>;

  constructor(
    name: string,
    private readonly root = '/sys/fs/cgroup',
  ) {
    this.isUnified = existsSync(join(root, 'cgroup.controllers'));
    const parentOf = (controller: Controller): string =>
      this.isUnified ? join(root, name) : join(root, controller, findOwnGroup(controller), name);
    this.parents = { memory: parentOf('memory'), cpu: parentOf('cpu'), pids: parentOf('pids') };
  }

  async prepare(): Promise<string | null> {
    const offered = this.isUnified
      ? readOrEmpty(join(this.root, 'cgroup.controllers')).split(/\s+/)
      : CONTROLLERS.filter((controller) => existsSync(join(this.root, controller, 'cgroup.procs')));
    const missing = CONTROLLERS.filter((controller) => !offered.includes(controller));
    if (missing.length > 0) return `${this.root} lacks these cgroup controllers: ${missing.join(', ')}`;
    try {
      for (const parent of this.directories()) makeGroup(parent);
      const enabling = CONTROLLERS.map((controller) => `+${controller}`).join(' ');
      for (const group of this.isUnified ? [this.root, this.parents.memory] : [])
        await writeFile(join(group, 'cgroup.subtree_control'), enabling);
      return null;
    } catch (error) {
      return `cgroups cannot be created: ${messageOf(error)}`;
    }
  }

  async limit(user: string, { memoryMegabytes, cpuPercent, processes }: CgroupLimits): Promise<void> {
    for (const parent of this.directories()) makeGroup(join(parent, PREFIX + user));
    const write = (controller: Controller, file: string, value: number | string): void =>
      writeFileSync(this.pathOf(controller, user, file), String(value));
    const quota = (cpuPercent * CPU_PERIOD_MICROSECONDS) / 100;
    write('pids', 'pids.max', processes);
    if (this.isUnified) write('cpu', 'cpu.max', `${quota === 0 ? 'max' : quota} ${CPU_PERIOD_MICROSECONDS}`);
    else write('cpu', 'cpu.cfs_quota_us', quota === 0 ? -1 : quota);
    // A site at its limit would otherwise fill the node's swap. A kernel without swap has no such file.
    const swap = this.isUnified ? 'memory.swap.max' : 'memory.swappiness';
    if (existsSync(this.pathOf('memory', user, swap))) write('memory', swap, 0);
    // Lowering this limit blocks until the kernel has reclaimed the memory.
    const memory = this.pathOf('memory', user, this.isUnified ? 'memory.max' : 'memory.limit_in_bytes');
    await writeFile(memory, String(memoryMegabytes * 1024 * 1024));
  }

  joinFiles(user: string): readonly string[] {
    return this.directories().map((parent) => join(parent, PREFIX + user, 'cgroup.procs'));
  }

  readCounters(user: string): Promise<CgroupCounters | null> {
    const read = (controller: Controller, file: string, key: string): number =>
      Number(
        new RegExp(`^${key} (\\d+)$`, 'm').exec(readFileSync(this.pathOf(controller, user, file), 'utf8'))?.[1] ?? 0,
      );
    return atOnce(() => ({
      memoryMegabytes: read('memory', this.isUnified ? 'memory.events' : 'memory.oom_control', 'oom_kill'),
      cpuPercent: read('cpu', 'cpu.stat', 'nr_throttled'),
      processes: read('pids', 'pids.events', 'max'),
    })).catch(() => null);
  }

  keep(users: ReadonlySet<string>): Promise<void> {
    return atOnce(() => {
      for (const parent of this.directories().filter((path) => existsSync(path))) {
        const unwanted = readdirSync(parent).filter(
          (name) => name.startsWith(PREFIX) && !users.has(name.slice(PREFIX.length)),
        );
        for (const name of unwanted) removeIfEmpty(join(parent, name));
        if (users.size === 0) removeIfEmpty(parent);
      }
    });
  }

  private directories(): string[] {
    return [...new Set(Object.values(this.parents))];
  }

  private pathOf(controller: Controller, user: string, file: string): string {
    return join(this.parents[controller], PREFIX + user, file);
  }
}

function findOwnGroup(controller: Controller): string {
  const lines = readOrEmpty('/proc/self/cgroup').split('\n');
  const own = lines.map((line) => line.split(':')).find(([, names]) => names?.split(',').includes(controller));
  return own?.[2] ?? '/';
}

const readOrEmpty = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

function makeGroup(path: string): void {
  if (!existsSync(path)) mkdirSync(path);
}

function removeIfEmpty(path: string): void {
  try {
    rmdirSync(path);
  } catch {
    // The group still has processes. A later call removes it.
  }
}
