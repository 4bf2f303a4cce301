import { readdir, readFile, realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { line, name } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { isMissing } from '../shared/state-directory.js';
import { type DirectoryDefinition, directoryDefinition, overlaps } from './directory-definition.js';

const serviceDefinition = z.strictObject({
  name,
  /** Absolute program path and its arguments. */
  argv: z.tuple([line(4096).startsWith('/', 'must begin with an absolute path')], z.string().max(65_536)).readonly(),
  env: z.record(z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/), z.string().max(65_536)).default({}),
  cwd: line(4096).startsWith('/').default('/'),
  stopTimeoutSeconds: z.int().min(1).max(3600).default(10),
});
export type ServiceDefinition = z.infer<typeof serviceDefinition>;

const unitDefinition = z.strictObject({
  name,
  unit: line(255)
    .regex(/^\w[\w:.-]*(@[\w:.\\-]+)?\.(service|socket|timer)$/, 'must be a unit such as asterisk.service')
    .refine((unit) => !unit.startsWith('directorate-'), "must not be one of Directorate's own units"),
});
type UnitDefinition = z.infer<typeof unitDefinition>;

export interface Catalogue {
  readonly services: ReadonlyMap<string, ServiceDefinition>;
  /** The systemd unit of each service that names one. These services are not in `services`. */
  readonly units?: ReadonlyMap<string, string>;
  readonly faults: readonly { readonly subject: string; readonly message: string }[];
}

type Directories = ReadonlyMap<string, DirectoryDefinition>;

/**
 * The services that the node's admin allows the cluster to run, and the directories that it may copy, one JSON file
 * each. The manager can only refer to them by name.
 */
export class ServiceCatalogue {
  /** No entry may overlap the catalogue or the agent's `stateDir`, because a copy could then replace the agent's files. */
  constructor(
    private readonly directory: string | null,
    private readonly stateDir?: string,
  ) {}

  read(): Promise<Catalogue> {
    return this.readAll().then(({ directories: _directories, ...catalogue }) => catalogue);
  }

  readDirectories(): Promise<Directories> {
    return this.readAll().then(({ directories }) => directories);
  }

  private async readAll(): Promise<Catalogue & { readonly directories: Directories }> {
    const services = new Map<string, ServiceDefinition>();
    const units = new Map<string, string>();
    const directories = new Map<string, DirectoryDefinition>();
    const faults: { subject: string; message: string }[] = [];
    if (this.directory === null) return { services, directories, faults };
    for (const file of await this.files(this.directory)) {
      const path = join(this.directory, file);
      try {
        const definition = await readDefinition(path);
        if ('directory' in definition) {
          await this.assertSeparate(definition, directories);
          directories.set(definition.name, definition);
        } else if (units.has(definition.name) || ('unit' in definition && services.has(definition.name))) {
          throw new Error(`/name: another file already defines the service ${definition.name}`);
        } else if ('unit' in definition) {
          if ([...units.values()].includes(definition.unit)) throw new Error('/unit: another file already names it');
          units.set(definition.name, definition.unit);
        } else services.set(definition.name, definition);
      } catch (error) {
        faults.push({ subject: `service file ${path}`, message: messageOf(error) });
      }
    }
    return { services, units, directories, faults };
  }

  private async assertSeparate(entry: DirectoryDefinition, others: Directories): Promise<void> {
    if (others.has(entry.name)) throw new Error(`/name: another file already defines the directory ${entry.name}`);
    const own = [this.directory ?? [], this.stateDir ?? []].flat();
    const resolved = await Promise.all(own.map((path) => realpath(path)));
    const taken = [...own, ...resolved, ...[...others.values()].map(({ directory }) => directory)];
    const other = taken.find((path) => overlaps(path, entry.directory));
    if (other !== undefined) throw new Error(`/directory: overlaps ${other}, which the agent or another entry uses`);
  }

  private async files(directory: string): Promise<string[]> {
    try {
      return (await readdir(directory)).filter((file) => file.endsWith('.json')).sort();
    } catch (error) {
      if (isMissing(error)) return [];
      throw error;
    }
  }
}

async function readDefinition(path: string): Promise<ServiceDefinition | UnitDefinition | DirectoryDefinition> {
  // The command in this file runs as root, so only the file's owner may have write access.
  const { mode } = await stat(path);
  if ((mode & 0o022) !== 0) throw new Error('this file is writable by group or others (chmod go-w)');
  const written: unknown = JSON.parse(await readFile(path, 'utf8'));
  const has = (field: string): boolean => typeof written === 'object' && written !== null && field in written;
  const parsed = (has('directory') ? directoryDefinition : has('unit') ? unitDefinition : serviceDefinition).safeParse(
    written,
  );
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new Error(`/${issue?.path.map(String).join('/') ?? ''}: ${issue?.message ?? 'not valid'}`);
}
