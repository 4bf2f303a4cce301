import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { uptime } from 'node:os';
import { join } from 'node:path';
import { Mutex } from '../../shared/mutex.js';

/**
 * An agent or keepalived counts as dead after this many seconds without a heartbeat. The time is long so that a busy
 * node does not lose its addresses to another node that is just as busy.
 */
export const SILENT_SECONDS = 30;
/** The priority penalty of a returning director until it has synced the other directors' connections. */
export const RETURNING = 20;

/**
 * keepalived runs this script periodically. The script writes keepalived's heartbeat, and its exit status says whether
 * the agent's heartbeat is recent. Times are uptime in seconds, which setting the clock does not affect.
 */
export const LIFE_PROGRAM = `read -r now _ < /proc/uptime
now="\${now%.*}"
echo "$now" > "$1/keepalived"
read -r last < "$1/agent" && [ "$((now - last))" -lt ${SILENT_SECONDS} ]
`;

/**
 * keepalived runs this script after it has taken over and announced addresses, so the recorded time does not depend on
 * when the agent polls.
 */
export const TAKEN_PROGRAM = 'exec /bin/date +%s%3N > "$1"\n';

type Sign = 'agent' | 'hold' | 'lower' | `disabled-${number}`;

/** Small files on tmpfs through which the agent and keepalived exchange heartbeats and settings. */
export class LifeSigns {
  private readonly written = new Map<Sign, string>();
  /** Several parts of the agent write these files concurrently. */
  private readonly mutex = new Mutex();

  constructor(readonly path: string) {}

  pathOf(name: Sign | 'keepalived' | `taken-${number}`): string {
    return join(this.path, name);
  }

  async prepare(): Promise<void> {
    await mkdir(this.path, { recursive: true, mode: 0o700 });
  }

  /** Writes the agent's heartbeat. By default it counts for `SILENT_SECONDS`. */
  async live(forSeconds = SILENT_SECONDS): Promise<void> {
    await this.write('agent', String(Math.floor(uptime()) + forSeconds - SILENT_SECONDS));
  }

  /** While `isHeld` is true, keepalived releases all addresses and takes over none. */
  hold(isHeld: boolean): Promise<void> {
    return this.write('hold', isHeld ? '1' : '0');
  }

  /** Works like `hold`, but for a single group of virtual IPs. */
  disable(routerId: number, isDisabled: boolean): Promise<void> {
    return this.write(`disabled-${routerId}`, isDisabled ? '1' : '0');
  }

  /** When keepalived last took over a group's addresses, in milliseconds since 1970; null if unknown. */
  async takenAtMs(routerId: number): Promise<number | null> {
    const text = await readFile(this.pathOf(`taken-${routerId}`), 'utf8').catch(() => '');
    return /^\d{1,14}\n$/.test(text) ? Number(text) : null;
  }

  /**
   * Lowers the VRRP priority by this much (a negative value raises it). The director still takes over if no other can.
   */
  lowerBy(priority: number): Promise<void> {
    return this.write('lower', String(0 - priority));
  }

  /** Seconds since keepalived's last heartbeat; null if there was none since boot. */
  async keepalivedAge(): Promise<number | null> {
    const text = await readFile(this.pathOf('keepalived'), 'utf8').catch(() => '');
    return text.trim() === '' ? null : Math.floor(uptime()) - Number(text);
  }

  /** Writes atomically, so that keepalived never reads a partial file. */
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
