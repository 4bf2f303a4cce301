import { z } from 'zod';
import { name } from '#libs/contracts';
import { Mutex } from '../shared/mutex.js';
import type { StateDirectory } from '../shared/state-directory.js';

const FILE = 'services.json';

const records = z.strictObject({
  bootId: z.string(),
  processes: z.record(name, z.strictObject({ pid: z.int(), startTime: z.string() })),
  /** The state that a start or stop command requested. It applies until the document changes for that service. */
  overrides: z.record(name, z.strictObject({ isWanted: z.boolean(), documentSaid: z.boolean().nullable() })),
  /** The systemd units that run for the cluster, by service. They can be stopped even if their catalogue entry is lost. */
  units: z.record(name, z.string()).optional(),
});
type Records = z.infer<typeof records>;
export type ProcessRecord = Records['processes'][string];
export type Override = Records['overrides'][string];

/** Records the process of each service, so that a restarted agent keeps supervising it and starts nothing twice. */
export class ServiceRecords {
  private current: Records;
  /** Several daemons can share these records. */
  private readonly mutex = new Mutex();
  private isSaved = true;

  constructor(
    private readonly directory: StateDirectory,
    private readonly bootId: string,
  ) {
    this.current = { bootId, processes: {}, overrides: {} };
  }

  /** Reads the records, and discards process IDs from before a reboot. */
  async load(): Promise<void> {
    const text = await this.directory.read(FILE);
    if (text === null) return;
    try {
      const found = records.parse(JSON.parse(text));
      this.current =
        found.bootId === this.bootId ? found : { ...found, bootId: this.bootId, processes: {}, units: undefined };
    } catch {
      // Ignore a corrupt file. Only the overrides are lost, because running processes are found by the marker in their
      // environment.
    }
  }

  process(service: string): ProcessRecord | null {
    return this.current.processes[service] ?? null;
  }

  unit(service: string): string | null {
    return this.current.units?.[service] ?? null;
  }

  override(service: string): Override | null {
    return this.current.overrides[service] ?? null;
  }

  names(): string[] {
    const { processes, overrides, units } = this.current;
    return Object.keys({ ...processes, ...overrides, ...units });
  }

  /** A full disk must not keep a program from being replaced, so a failed write is left to `retrySave`. */
  async setProcess(service: string, process: ProcessRecord | null): Promise<void> {
    await this.mutex.run(() => {
      this.current = { ...this.current, processes: replaced(this.current.processes, service, process) };
      this.isSaved = false;
      return Promise.resolve();
    });
    await this.retrySave();
  }

  async retrySave(): Promise<void> {
    if (!this.isSaved) await this.save(() => this.current).catch(() => undefined);
  }

  async setUnit(service: string, unit: string | null): Promise<void> {
    if (this.unit(service) === unit) return;
    await this.save(() => ({ ...this.current, units: replaced(this.current.units ?? {}, service, unit) }));
  }

  async setOverride(service: string, override: Override | null): Promise<void> {
    await this.save(() => ({ ...this.current, overrides: replaced(this.current.overrides, service, override) }));
  }

  async clear(): Promise<void> {
    await this.save(() => ({ bootId: this.bootId, processes: {}, overrides: {} }));
  }

  private save(change: () => Records): Promise<void> {
    return this.mutex.run(async () => {
      const next = change();
      await this.directory.write(FILE, JSON.stringify(next));
      this.current = next;
      this.isSaved = true;
    });
  }
}

function replaced<T>(all: Readonly<Record<string, T>>, key: string, value: T | null): Record<string, T> {
  const rest = Object.fromEntries(Object.entries(all).filter(([other]) => other !== key));
  return value === null ? rest : { ...rest, [key]: value };
}
