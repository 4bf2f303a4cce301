import { constants } from 'node:fs';
import { copyFile, open, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { DomainError, messageOf } from '#libs/errors';
import type { Copies } from './copies.js';

/**
 * Keeps copies in an existing directory. The directory is never created, because a missing directory suggests that its
 * disk is not mounted.
 */
export class DirectoryCopies implements Copies {
  constructor(private readonly path: string) {}

  private async assertPresent(): Promise<void> {
    const directory = await stat(this.path).catch(() => null);
    if (directory?.isDirectory() !== true) {
      throw new DomainError('not-found', `The directory ${this.path} for backup copies does not exist.`, {
        hint: 'Mount its disk, or create the directory if the copies belong on this disk.',
      });
    }
  }

  async add(file: string): Promise<void> {
    await this.assertPresent();
    const beside = join(this.path, `.${basename(file)}.part`);
    try {
      await copyFile(file, beside, constants.COPYFILE_FICLONE);
      const copy = await open(beside, 'r+');
      await copy.chmod(0o600);
      await copy.sync().finally(() => copy.close());
      await rename(beside, join(this.path, basename(file)));
    } catch (error) {
      await rm(beside, { force: true }).catch(() => undefined);
      throw new DomainError('unavailable', `The backup could not be copied to ${this.path}: ${messageOf(error)}`, {
        hint: 'The nightly backup runs as the user directorate and can write only under /mnt, /media and /srv. Make that user the owner of the directory.',
        cause: error,
      });
    }
  }

  async list(): Promise<string[]> {
    await this.assertPresent();
    return readdir(this.path);
  }

  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) await rm(join(this.path, name), { force: true });
  }
}
