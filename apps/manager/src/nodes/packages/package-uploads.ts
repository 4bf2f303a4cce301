import { createHash } from 'node:crypto';
import { type FileHandle, open, rm } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { Inject, Injectable } from '@nestjs/common';
import { PACKAGE_MAX_BYTES } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { Actor } from '../../platform/actor/actor.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { sqlStateOf } from '../../platform/database/sql-state.js';
import { Transactor } from '../../platform/database/transactor.js';
import { liftBodyTimeLimit } from '../../platform/http/bodies/streamed-bodies.js';
import { AuditService } from '../../records/audit/audit.service.js';
import { examinePackage } from './debian/examine-package.js';
import { PackageFault } from './debian/package-fault.js';
import { PackageSpace } from './package-space.js';
import { PackageStore } from './package-store.js';
import { fileNameOf, type StoredPackage } from './stored-package.js';

const SILENCE_MS = 60_000;
/** The codes with which the kernel and PostgreSQL report a full disk. */
const FULL_DISK = ['ENOSPC', 'EDQUOT', '53100'];

export interface Upload {
  /** The name of the file on the admin's computer. Only messages use it. */
  readonly fileName: string;
  readonly bytes: number;
  readonly contents: IncomingMessage;
}

/** Receives, checks and stores packages. Each upload is audited, also if it is refused. */
@Injectable()
export class PackageUploads {
  constructor(
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly store: PackageStore,
    private readonly space: PackageSpace,
    private readonly audit: AuditService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async accept(actor: Actor, upload: Upload): Promise<StoredPackage> {
    const id = newId(this.clock.now());
    const entry = { actor, action: 'upgrade-package.upload', before: null, operationId: null };
    try {
      await using file = await this.openSpool(id, upload);
      const sha256 = await receive(upload.contents, file);
      const facts = await examinePackage(file);
      return await this.transactor.run(async (tx) => {
        const added = { ...facts, id, sha256, bytes: upload.bytes, uploadedAt: this.clock.now() };
        const stored = await this.store.add(tx, added, file);
        const subject = { type: 'upgrade-package', id: stored.id, name: fileNameOf(stored) };
        await this.audit.append(tx, { ...entry, subject, after: { sha256, bytes: stored.bytes }, result: 'succeeded' });
        return stored;
      });
    } catch (error) {
      const refusal = explain(error, upload);
      if (refusal === null) throw error;
      const subject = { type: 'upgrade-package', id, name: upload.fileName };
      const refused = { ...entry, subject, after: { reason: refusal.message }, result: refusal.code };
      // A full disk also refuses the audit entry, and must not hide its own message.
      await this.transactor
        .run((tx) => this.audit.append(tx, refused))
        .catch((cause: unknown) => {
          if (!FULL_DISK.includes(sqlStateOf(cause))) throw cause;
        });
      throw refusal;
    }
  }

  /** Opens a file without a name, so that not even a crash leaves an unfinished upload behind. */
  private async openSpool(id: string, { fileName, bytes }: Upload): Promise<FileHandle> {
    if (bytes > PACKAGE_MAX_BYTES) {
      const message = `${fileName} is larger than ${PACKAGE_MAX_BYTES / 2 ** 20} MiB, which is the limit for a package.`;
      throw new DomainError('payload-too-large', message);
    }
    await this.space.assertEnough(fileName, bytes);
    const path = join(this.config.stateDir, `upload-${id}`);
    const file = await open(path, 'wx+', 0o600);
    await rm(path);
    return file;
  }
}

/** Writes the body to the file, and returns its SHA-256. */
async function receive(contents: IncomingMessage, file: FileHandle): Promise<string> {
  const hash = createHash('sha256');
  liftBodyTimeLimit(contents);
  const silence = setTimeout(() => contents.destroy(), SILENCE_MS);
  try {
    // The connection must outlive a failed write, so that the client learns the reason.
    for await (const chunk of contents.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      silence.refresh();
      hash.update(chunk);
      await file.appendFile(chunk);
    }
  } catch (cause) {
    if (contents.readableAborted) throw new PackageFault('was not received completely', { cause });
    contents.resume();
    throw cause;
  } finally {
    clearTimeout(silence);
  }
  return hash.digest('hex');
}

function explain(error: unknown, { fileName }: Upload): DomainError | null {
  if (error instanceof PackageFault) {
    const hint = 'Upload only the .deb files of one Directorate release. Download or build a damaged file again.';
    return new DomainError('invalid-input', `${fileName} ${error.message}.`, { hint });
  }
  if (FULL_DISK.includes(sqlStateOf(error))) {
    const hint = 'Free some space for the manager and its database, and upload the file again.';
    return new DomainError('conflict', `${fileName} was not stored, because the manager's disk is full.`, { hint });
  }
  return error instanceof DomainError ? error : null;
}
