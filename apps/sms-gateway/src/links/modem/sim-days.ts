import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { z } from 'zod';

const days = z.array(z.tuple([z.string(), z.int()]));
/** A clock that jumps and comes back finds its day again. */
const KEPT_DAYS = 7;

/** What a SIM has sent on each day (UTC), in a file of the node that it is plugged into. */
export class SimDays {
  private days: z.infer<typeof days>;

  constructor(private readonly file: string) {
    try {
      this.days = days.parse(JSON.parse(readFileSync(file, 'utf8')));
    } catch {
      this.days = [];
    }
  }

  get today(): number {
    return this.days.find(([day]) => day === dayNow())?.[1] ?? 0;
  }

  /** Throws when the disk does not take it; then nothing is counted. */
  add(parts: number): void {
    const next = this.days.filter(([day]) => day !== dayNow()).slice(-KEPT_DAYS);
    next.push([dayNow(), Math.max(0, this.today + parts)]);
    mkdirSync(dirname(this.file), { recursive: true, mode: 0o700 });
    writeFileSync(`${this.file}.new`, JSON.stringify(next), { flush: true });
    renameSync(`${this.file}.new`, this.file);
    this.days = next;
  }
}

const dayNow = (): string => new Date().toISOString().slice(0, 10);
