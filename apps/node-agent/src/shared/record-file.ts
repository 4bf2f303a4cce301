import { z } from 'zod';
import { Mutex } from './mutex.js';
import type { StateDirectory } from './state-directory.js';

/** A JSON file of records by id, which an admin's command may change beside the agent. */
export class RecordFile<Entry> {
  private entries: Readonly<Record<string, Entry>> = {};
  private text: string | null = null;
  private readonly mutex = new Mutex();

  constructor(
    private readonly directory: Pick<StateDirectory, 'read' | 'write'>,
    private readonly name: string,
    private readonly schema: z.ZodType<Entry>,
  ) {}

  get(id: string): Entry | undefined {
    return this.entries[id];
  }

  load(): Promise<void> {
    return this.mutex.run(() => this.read());
  }

  /** The change stays in memory even if it cannot be written, so that a full disk hides no failure. */
  update(id: string, change: (entry: Entry | undefined) => Entry): Promise<void> {
    return this.mutex.run(async () => {
      await this.read();
      this.entries = { ...this.entries, [id]: change(this.entries[id]) };
      const text = JSON.stringify(this.entries);
      await this.directory.write(this.name, text);
      this.text = text;
    });
  }

  private async read(): Promise<void> {
    const text = await this.directory.read(this.name);
    if (text === null || text === this.text) return;
    this.entries = z.record(z.string(), this.schema).parse(JSON.parse(text));
    this.text = text;
  }
}
