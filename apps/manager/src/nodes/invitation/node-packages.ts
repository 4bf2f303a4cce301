import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { Inject, Injectable } from '@nestjs/common';
import { VERSION } from '#libs/config';
import { DomainError } from '#libs/errors';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { PackageStore } from '../packages/package-store.js';
import { fileNameOf, readContents } from '../packages/stored-package.js';

/**
 * The pattern of the package file names that a host requests. The names contain no version, because the host does not
 * know which version the manager offers.
 */
const WANTED = /^(directorate-(?:agent|runtime))_(amd64|arm64)\.deb$/;

/**
 * The Debian packages that this manager offers to new nodes: those from which the cluster was upgraded to this release,
 * and otherwise those in its directory.
 */
@Injectable()
export class NodePackages {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly store: PackageStore,
  ) {}

  /** Whether all packages that a node needs are available for at least one CPU architecture. */
  async areThere(): Promise<boolean> {
    const files = [...(await this.store.listProven(VERSION)).map(fileNameOf), ...(await this.files())];
    return ['amd64', 'arm64'].some((processor) =>
      ['agent', 'runtime'].every((part) => files.some((file) => isOf(file, `directorate-${part}`, processor))),
    );
  }

  async open(wanted: string): Promise<{ readonly stream: Readable; readonly bytes: number }> {
    const [, name = '', processor = ''] = WANTED.exec(wanted) ?? [];
    const proven = (await this.store.listProven(VERSION)).find((one) => isOf(fileNameOf(one), name, processor));
    if (proven !== undefined)
      return {
        stream: Readable.from(readContents(this.store.query, proven), { objectMode: false }),
        bytes: proven.bytes,
      };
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
