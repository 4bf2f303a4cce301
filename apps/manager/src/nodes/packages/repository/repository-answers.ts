import type { IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream/promises';
import { Logger } from '@nestjs/common';
import { REPOSITORY_PATH } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { SecretCipher } from '../../../platform/secrets/secret-cipher.js';
import { fileNameOf, PACKAGE_ROWS, type Query, readContents, type StoredPackage } from '../stored-package.js';
import { listReleaseLines, renderIndex } from './repository-index.js';
import { SigningKey } from './signing-key.js';

const FILE_URL = new RegExp(`^${REPOSITORY_PATH}/([0-9A-Z]{26})/([\\w.+-]+)$`);

interface RepositoryFile {
  readonly bytes: number;
  readonly contents: AsyncIterable<Buffer> | readonly Buffer[];
}

/**
 * Serves the apt repository of a rolling upgrade. It only reads the database, so a standby manager can serve it too.
 * apt has no login, but must know the random id of the repository.
 */
export class RepositoryAnswers {
  private readonly logger = new Logger(RepositoryAnswers.name);

  constructor(
    private readonly query: Query,
    private readonly cipher: Pick<SecretCipher, 'derive'>,
  ) {}

  /** Never rejects. */
  async answer({ url = '', method }: IncomingMessage, response: ServerResponse): Promise<void> {
    const headers = { 'content-type': 'application/octet-stream', 'cache-control': 'no-store' };
    try {
      // apt encodes the plus sign in the version of the runtime.
      const [, repositoryId, name = ''] = FILE_URL.exec(url.replaceAll(/%2b/gi, '+')) ?? [];
      const file = repositoryId === undefined ? null : await this.open(repositoryId, name);
      response.writeHead(file === null ? 404 : 200, { ...headers, 'content-length': file?.bytes ?? 0 });
      await pipeline(file === null || method === 'HEAD' ? [] : file.contents, response);
    } catch (error) {
      this.logger.warn(`A file of the apt repository was not delivered: ${messageOf(error)}`);
      if (!response.headersSent) response.writeHead(503, { ...headers, 'content-length': 0 }).end();
    }
  }

  private async open(repositoryId: string, name: string): Promise<RepositoryFile | null> {
    const statement = `${PACKAGE_ROWS} WHERE repository_id = $1 ORDER BY name, architecture`;
    const packages = await this.query<StoredPackage>(statement, [repositoryId]);
    if (packages.length === 0) return null;
    const index = renderIndex(repositoryId, packages);
    if (name === 'Packages') return asFile(index);
    if (name === 'InRelease')
      return asFile((await SigningKey.derive(this.cipher)).signLines(listReleaseLines(repositoryId, index, packages)));
    const stored = packages.find((one) => fileNameOf(one) === name);
    return stored === undefined ? null : { bytes: stored.bytes, contents: readContents(this.query, stored) };
  }
}

const asFile = (text: string): RepositoryFile => ({ bytes: Buffer.byteLength(text), contents: [Buffer.from(text)] });
