import type { StateDirectory } from '../shared/state-directory.js';

const FILE = 'loaded.json';

/** Records what each server has loaded, so that a reload is neither lost nor repeated when the agent restarts. */
export class LoadedConfigurations {
  /** The process and the hash of its configuration, by the server's name. */
  private states: Record<string, string> = {};

  constructor(private readonly directory: StateDirectory) {}

  async load(): Promise<void> {
    const text = await this.directory.read(FILE);
    this.states = text === null ? {} : (JSON.parse(text) as typeof this.states);
  }

  has(name: string, state: string): boolean {
    return this.states[name] === state;
  }

  async record(name: string, state: string): Promise<void> {
    this.states = { ...this.states, [name]: state };
    await this.directory.write(FILE, JSON.stringify(this.states));
  }
}
