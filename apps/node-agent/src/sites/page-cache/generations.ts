import { randomBytes } from 'node:crypto';
import { lstat, mkdir, readdir, readlink, rm } from 'node:fs/promises';
import { generationLinkOf, generationsDirectoryOf, PAGE_CACHE, type WebPlaces } from '#libs/sites';
import type { Clock } from '../../shared/clock.js';
import { makeDirectory, replaceLink } from '../../shared/run-files.js';

/** nginx may still be resolving a link's former target. */
const KEEP_FORMER_MS = 10_000;
const LIFETIME_MS = PAGE_CACHE.generationHours * 3_600_000;
/** The generations of different sites end at different times within this period, so that PHP gets no rush. */
const SPREAD_MS = 3_600_000;

interface Generation {
  readonly target: string;
  readonly endsAtMs: number;
}

/**
 * Keeps a link for each site, whose target is part of nginx's cache key. A new target purges the site without a reload.
 * The links are in `/run`, so a node that was switched off starts with an empty cache.
 */
export class Generations {
  private readonly directory: string;
  private readonly current = new Map<string, Generation>();
  /** When each former target may be removed. */
  private readonly former = new Map<string, number>();

  constructor(
    private readonly places: Pick<WebPlaces, 'run'>,
    private readonly clock: Clock,
  ) {
    this.directory = generationsDirectoryOf(places);
  }

  async load(): Promise<void> {
    const entries = await readdir(this.directory, { withFileTypes: true }).catch(() => []);
    for (const { name } of entries.filter((entry) => entry.isDirectory())) this.retire(name);
    for (const { name: user } of entries.filter((entry) => entry.isSymbolicLink())) {
      const link = generationLinkOf(this.places, user);
      const target = await readlink(link);
      this.former.delete(target);
      this.current.set(user, describe(target, (await lstat(link)).mtimeMs));
    }
  }

  listUsers(): string[] {
    return [...this.current.keys()];
  }

  has(user: string): boolean {
    return this.current.has(user);
  }

  hasExpired(user: string): boolean {
    return this.clock.now().getTime() >= (this.current.get(user)?.endsAtMs ?? 0);
  }

  async renew(user: string): Promise<void> {
    // A site's name has no dot.
    const target = `${user}.${randomBytes(8).toString('hex')}`;
    if (this.current.size === 0) await makeDirectory(this.directory, 0o711);
    await mkdir(`${this.directory}/${target}`);
    await replaceLink(generationLinkOf(this.places, user), target);
    this.retire(this.current.get(user)?.target);
    this.current.set(user, describe(target, this.clock.now().getTime()));
  }

  async remove(user: string): Promise<void> {
    await rm(generationLinkOf(this.places, user), { force: true });
    this.retire(this.current.get(user)?.target);
    this.current.delete(user);
  }

  async removeFormerTargets(): Promise<void> {
    for (const [target, dueMs] of this.former) {
      if (this.clock.monotonicMs() < dueMs) continue;
      await rm(`${this.directory}/${target}`, { recursive: true, force: true });
      this.former.delete(target);
    }
  }

  private retire(target: string | undefined): void {
    if (target !== undefined) this.former.set(target, this.clock.monotonicMs() + KEEP_FORMER_MS);
  }
}

/** The end of the target is random, and so spreads the lifetimes. */
function describe(target: string, createdAtMs: number): Generation {
  const earlierMs = Number.parseInt(target.slice(-8), 16) % SPREAD_MS;
  return { target, endsAtMs: createdAtMs + LIFETIME_MS - earlierMs };
}
