import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { uptime } from 'node:os';
import { join } from 'node:path';
import { Mutex } from '../shared/mutex.js';

/**
 * Seconds after which an agent or a keepalived that gives no sign is not alive: a machine that is only busy must not lose its addresses to
 * another one that is as busy.
 */
export const SILENT_SECONDS = 30;
/** By so much a director that comes back stays below the others until it knows their connections. */
export const RETURNING = 20;

/**
 * Run by keepalived again and again: that it runs is keepalived's own sign of life, and what it answers tells whether the agent gave one. Seconds
 * since the machine's start: nobody sets that clock.
 */
export const LIFE_PROGRAM = `read -r now _ < /proc/uptime
now="\${now%.*}"
echo "$now" > "$1/keepalived"
read -r told < "$1/agent" && [ "$((now - told))" -lt ${SILENT_SECONDS} ]
`;

/** Run by keepalived when it has taken and announced addresses: the moment does not depend on when the agent looks. */
export const TAKEN_PROGRAM = 'exec /bin/date +%s%3N > "$1"\n';

type Sign = 'agent' | 'hold' | 'lower' | `disabled-${number}`;

/** Small files in memory through which this agent and keepalived know of each other. */
export class LifeSigns {
  private readonly written = new Map<Sign, string>();
  /** Several parts of the agent give signs at the same time. */
  private readonly mutex = new Mutex();

  constructor(readonly path: string) {}

  pathOf(name: Sign | 'keepalived' | `taken-${number}`): string {
    return join(this.path, name);
  }

  async prepare(): Promise<void> {
    await mkdir(this.path, { recursive: true, mode: 0o700 });
  }

  async live(): Promise<void> {
    await this.write('agent', String(Math.floor(uptime())));
  }

  /** True: keepalived gives all addresses away and takes none. */
  hold(isHeld: boolean): Promise<void> {
    return this.write('hold', isHeld ? '1' : '0');
  }

  /** As `hold`, for one group. */
  disable(routerId: number, isDisabled: boolean): Promise<void> {
    return this.write(`disabled-${routerId}`, isDisabled ? '1' : '0');
  }

  /** When keepalived last took the addresses of a group, in milliseconds since 1970; null: it has not said. */
  async takenAtMs(routerId: number): Promise<number | null> {
    const text = await readFile(this.pathOf(`taken-${routerId}`), 'utf8').catch(() => '');
    return /^\d{1,14}\n$/.test(text) ? Number(text) : null;
  }

  /** Below others by so much, or above them if it is negative: it still takes over when nobody else can. */
  lowerBy(priority: number): Promise<void> {
    return this.write('lower', String(0 - priority));
  }

  /** Seconds since keepalived's last sign; null: it has given none since the machine's start. */
  async keepalivedAge(): Promise<number | null> {
    const text = await readFile(this.pathOf('keepalived'), 'utf8').catch(() => '');
    return text.trim() === '' ? null : Math.floor(uptime()) - Number(text);
  }

  /** Whole at any moment: half a sign would be none. */
  private write(name: Sign, text: string): Promise<void> {
    return this.mutex.run(async () => {
      if (this.written.get(name) === text) return;
      const aside = `${this.pathOf(name)}.new`;
      await writeFile(aside, `${text}\n`, { mode: 0o600 });
      await rename(aside, this.pathOf(name));
      this.written.set(name, text);
    });
  }
}
