import type { CommandRunner } from '#libs/host';
import type { StateDirectory } from './state-directory.js';

/** An nftables table that few nodes need. It is written again after another program has changed or removed it. */
export class NftTable {
  /** The chains that were last written, and how the kernel listed the table afterwards. */
  private written: { readonly chains: string; readonly listing: string } | null = null;
  private isMarked: boolean | undefined;

  /** `markFile` exists while the table may be in the kernel, so that other nodes never have to ask the kernel. */
  constructor(
    private readonly name: string,
    private readonly markFile: string,
    private readonly commands: CommandRunner,
    private readonly directory: StateDirectory,
    /** Whether its rules fill its sets, whose elements then do not count as a change. */
    private readonly hasDynamicSets = false,
  ) {}

  async mayExist(): Promise<boolean> {
    return (this.isMarked ??= (await this.directory.read(this.markFile)) !== null);
  }

  /** Returns the steps that it took. */
  async keep(chains: string): Promise<string[]> {
    if (this.written?.chains === chains && this.written.listing === (await this.list().catch(() => null))) return [];
    if (!(await this.mayExist())) await this.directory.write(this.markFile, '');
    this.isMarked = true;
    await this.replaceWith(`table ${this.name} {\n${chains}\n}\n`);
    this.written = { chains, listing: await this.list() };
    return [`nft add table ${this.name}`];
  }

  /** Returns the steps that it took. */
  async remove(): Promise<string[]> {
    if (!(await this.mayExist())) return [];
    await this.replaceWith('');
    await this.directory.remove(this.markFile);
    this.isMarked = false;
    return [`nft delete table ${this.name}`];
  }

  private async replaceWith(table: string): Promise<void> {
    const stdin = `add table ${this.name}\ndelete table ${this.name}\n${table}`;
    await this.commands.run({ program: 'nft', args: ['-f', '-'], stdin });
  }

  private async list(): Promise<string> {
    const args = [...(this.hasDynamicSets ? ['--terse'] : []), 'list', 'table', ...this.name.split(' ')];
    return (await this.commands.run({ program: 'nft', args })).stdout.replaceAll(/\s*# count \d+/g, '');
  }
}
