import { chmod, chown, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { DNS_HEALTH, type ServedZone } from '#libs/contracts';
import { HEALTH_ZONE_FILE, renderZoneFile } from '#libs/dns';
import { messageOf } from '#libs/errors';
import { findUser } from '#libs/host';
import type { KnotTools } from './knot-tools.js';

export interface WrittenZones {
  /** The zones that Knot has to load again. */
  readonly changed: readonly ServedZone[];
  /** Why a zone could not be written, by domain. */
  readonly faults: ReadonlyMap<string, string>;
}

/** New files get the directory's group, through which Knot reads them. */
const READ_BY_KNOT = 0o2750;

/**
 * The files that Knot reads. They are not synced to disk, because an agent that starts compares all of them with its
 * document.
 */
export class ZoneFiles {
  /** By domain. Null until the directory has been read. */
  private written: Map<string, ServedZone | null> | null = null;

  constructor(
    private readonly directory: string,
    private readonly tools: Pick<KnotTools, 'replaceKey'>,
  ) {}

  /** Returns true if the file has changed. */
  writeConfiguration(text: string): Promise<boolean> {
    return writeIfChanged(`${this.directory}/knot.conf`, text);
  }

  async writeZones(zones: readonly ServedZone[]): Promise<WrittenZones> {
    const written = (this.written ??= await this.prepare());
    const result = { changed: [] as ServedZone[], faults: new Map<string, string>() };
    // A zone that an edit of the list has not touched is still the same object.
    for (const zone of zones.filter((one) => written.get(one.domain) !== one)) {
      written.set(zone.domain, null);
      try {
        const isKeyNew = await this.writeKey(zone);
        const isTextNew = await writeIfChanged(this.zoneFileOf(zone.domain), renderZoneFile(zone.domain, zone.records));
        if (isKeyNew || isTextNew) result.changed.push(zone);
        written.set(zone.domain, zone);
      } catch (error) {
        result.faults.set(zone.domain, messageOf(error));
      }
    }
    return result;
  }

  /** Deletes the files and keys of all other zones. */
  async removeExcept(zones: readonly ServedZone[]): Promise<void> {
    if (this.written === null || this.written.size === zones.length) return;
    const wanted = new Set(zones.map(({ domain }) => domain));
    for (const domain of [...this.written.keys()].filter((one) => !wanted.has(one))) {
      if ((await readIfPresent(this.keyFileOf(domain))) !== null) await this.tools.replaceKey(domain, null);
      await this.removeFiles(domain);
      this.written.delete(domain);
    }
  }

  /** Makes the next write renew the zone's file and key, which a power cut can have damaged. */
  async distrust({ domain }: ServedZone): Promise<void> {
    this.written?.set(domain, null);
    await this.removeFiles(domain);
  }

  async removeAll(): Promise<void> {
    for (const name of ['knot.conf', 'zones', 'keys', 'data'])
      await rm(`${this.directory}/${name}`, { recursive: true, force: true });
    this.written = null;
  }

  /** Returns the zones that an earlier agent has written. */
  private async prepare(): Promise<Map<string, null>> {
    const { uid, gid } = await findUser('knot');
    for (const [name, owner] of Object.entries({ '': 0, zones: 0, keys: 0, data: uid })) {
      const path = `${this.directory}/${name}`;
      await mkdir(path, { recursive: true, mode: 0o700 });
      await chown(path, owner, gid);
      await chmod(path, READ_BY_KNOT);
    }
    await writeIfChanged(this.zoneFileOf(DNS_HEALTH.name), HEALTH_ZONE_FILE);
    const domains = (await readdir(`${this.directory}/zones`)).flatMap((name) => /^(.+)\.zone$/.exec(name)?.[1] ?? []);
    return new Map(domains.filter((domain) => domain !== DNS_HEALTH.name).map((domain) => [domain, null]));
  }

  /** The file gets its final name after the import, so it shows which key Knot has. Returns true after an import. */
  private async writeKey({ domain, signingKeyPem }: ServedZone): Promise<boolean> {
    const file = this.keyFileOf(domain);
    if (signingKeyPem === null || (await readIfPresent(file)) === signingKeyPem) return false;
    await writeReadable(`${file}.new`, signingKeyPem);
    await this.tools.replaceKey(domain, `${file}.new`);
    await rename(`${file}.new`, file);
    return true;
  }

  /** A name that is too long for a file was never written, and must not stop the other zones. */
  private async removeFiles(domain: string): Promise<void> {
    for (const file of [this.keyFileOf(domain), this.zoneFileOf(domain)]) await rm(file).catch(() => undefined);
  }

  private zoneFileOf(domain: string): string {
    return `${this.directory}/zones/${domain}.zone`;
  }

  private keyFileOf(domain: string): string {
    return `${this.directory}/keys/${domain}.pem`;
  }
}

const readIfPresent = (path: string): Promise<string | null> => readFile(path, 'utf8').catch(() => null);

async function writeReadable(path: string, text: string): Promise<void> {
  await writeFile(path, text, { mode: 0o600 });
  await chmod(path, 0o640);
}

async function writeIfChanged(path: string, text: string): Promise<boolean> {
  if ((await readIfPresent(path)) === text) return false;
  await writeReadable(`${path}.new`, text);
  await rename(`${path}.new`, path);
  return true;
}
