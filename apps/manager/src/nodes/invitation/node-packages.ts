import { createReadStream, type ReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Inject, Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';

/**
 * The pattern of the package file names that a host requests. The names contain no version, because the host does not
 * know which version the manager offers.
 */
const WANTED = /^(directorate-(?:agent|runtime))_(amd64|arm64)\.deb$/;

/** The Debian packages that this manager offers to new nodes. */
@Injectable()
export class NodePackages {
  constructor(@Inject(MANAGER_CONFIG) private readonly config: ManagerConfig) {}

  /** Whether all packages that a node needs are available for at least one CPU architecture. */
  async areThere(): Promise<boolean> {
    const files = await this.files();
    return ['amd64', 'arm64'].some((processor) =>
      ['agent', 'runtime'].every((part) => files.some((file) => isOf(file, `directorate-${part}`, processor))),
    );
  }

  async open(wanted: string): Promise<{ readonly stream: ReadStream; readonly bytes: number }> {
    const [, name = '', processor = ''] = WANTED.exec(wanted) ?? [];
    const found = (await this.files()).filter((file) => isOf(file, name, processor));
    const dated = await Promise.all(
      found.map(async (file) => {
        const path = join(this.config.packagesDir, file);
        const { mtimeMs, size } = await stat(path);
        return { path, mtimeMs, size };
      }),
    );
    const [newest] = dated.sort((one, other) => other.mtimeMs - one.mtimeMs);
    if (newest === undefined) {
      throw new DomainError('not-found', `This manager has no package ${wanted}.`, {
        hint: `Put it into ${this.config.packagesDir}, or install the agent on the node by hand.`,
      });
    }
    return { stream: createReadStream(newest.path), bytes: newest.size };
  }

  /** The directory does not exist if the manager was not installed from packages. */
  private async files(): Promise<string[]> {
    return readdir(this.config.packagesDir).catch(() => []);
  }
}

const isOf = (file: string, name: string, processor: string): boolean =>
  name !== '' && file.startsWith(`${name}_`) && file.endsWith(`_${processor}.deb`);
