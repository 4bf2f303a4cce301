import type { Duplex } from 'node:stream';
import type { IdentityData } from '#libs/contracts';
import type { DirectoryMirror } from '#libs/host';
import type { LiveDirectories } from './live-directories.js';
import type { LocalData } from './local-data.js';

/** Lets other nodes read the data that this node has. Nothing can be written through these connections. */
export class DataSender {
  private readonly roleIds = new Map<Duplex, string>();
  private isStopped = false;

  constructor(
    private readonly local: LocalData,
    private readonly live: LiveDirectories,
    private readonly mirror: DirectoryMirror,
  ) {}

  /** Throws if this node does not have the directory at that epoch. Otherwise calls `onAccept`, and sends it. */
  async send(
    connection: Duplex,
    { data, name, epoch }: { readonly data: IdentityData; readonly name: string; readonly epoch: number },
    onAccept: () => void,
  ): Promise<void> {
    if (this.isStopped) throw new Error('The agent is stopping.');
    if (!data.directories.includes(name)) throw new Error('The identity has no such directory.');
    // Registered before the checks, so that `interrupt` also catches a change that begins while they run.
    this.roleIds.set(connection, data.roleId);
    try {
      const path = await this.findPath(data, name, epoch);
      await this.mirror.assertInstalled();
      onAccept();
      await this.mirror.serve(path, connection).catch(() => connection.destroy());
    } finally {
      this.roleIds.delete(connection);
    }
  }

  interrupt(roleId: string): void {
    for (const [connection, id] of this.roleIds) if (id === roleId) connection.destroy();
  }

  /** An upgraded connection would keep the agent's HTTPS server from closing. */
  stop(): void {
    this.isStopped = true;
    for (const connection of this.roleIds.keys()) connection.destroy();
  }

  private async findPath(data: IdentityData, name: string, epoch: number): Promise<string> {
    const { local } = this;
    if (local.writtenEpoch(data) === epoch) return (await this.live.resolveSource(data.roleId, name)).path;
    const path = local.copyEpoch(data) === epoch ? local.copyPath(data.roleId, name) : null;
    if (path === null) throw new Error(`It does not have the data of epoch ${epoch}.`);
    return path;
  }
}
