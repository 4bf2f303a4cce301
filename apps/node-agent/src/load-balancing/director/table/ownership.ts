import { z } from 'zod';
import type { VirtualServiceKey } from '#libs/domain';
import { formatKey } from '#libs/ipvs';
import type { StateDirectory } from '../../../shared/state-directory.js';

const FILE = 'owned-services.json';
const record = z.strictObject({ bootId: z.string(), keys: z.array(z.string()) });

/**
 * Records which virtual services in the kernel this agent owns. A service's key is stored before the service is
 * created, so that after a crash the service is not mistaken for another program's. A reboot clears the kernel's table
 * and invalidates the record.
 */
export class Ownership {
  private keys = new Set<string>();

  constructor(
    private readonly folder: StateDirectory,
    private readonly bootId: string,
  ) {}

  async load(): Promise<void> {
    const text = await this.folder.read(FILE);
    if (text === null) return;
    const parsed = record.safeParse(safeJson(text));
    if (parsed.success && parsed.data.bootId === this.bootId) this.keys = new Set(parsed.data.keys);
  }

  has(key: VirtualServiceKey): boolean {
    return this.keys.has(formatKey(key));
  }

  isEmpty(): boolean {
    return this.keys.size === 0;
  }

  /** Records ownership of services that exist or are about to be created. */
  async claim(keys: readonly VirtualServiceKey[]): Promise<void> {
    await this.set(new Set([...this.keys, ...keys.map(formatKey)]));
  }

  /** Drops the claims on services that the kernel refused to create, in case another program creates them later. */
  async disclaim(keys: readonly VirtualServiceKey[]): Promise<void> {
    const refused = new Set(keys.map(formatKey));
    await this.set(new Set([...this.keys].filter((key) => !refused.has(key))));
  }

  /** Keeps only these keys, because all other services are gone from the kernel. */
  async keepOnly(keys: readonly VirtualServiceKey[]): Promise<void> {
    const present = new Set(keys.map(formatKey));
    await this.set(new Set([...this.keys].filter((key) => present.has(key))));
  }

  private async set(keys: Set<string>): Promise<void> {
    if (keys.size === this.keys.size && [...keys].every((key) => this.keys.has(key))) return;
    await this.folder.write(FILE, JSON.stringify({ bootId: this.bootId, keys: [...keys] }));
    this.keys = keys;
  }
}

function safeJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
