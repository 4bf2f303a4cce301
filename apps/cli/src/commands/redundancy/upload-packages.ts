import { basename } from 'node:path';
import { unwrap } from '#libs/api-client';
import { MOST_PACKAGES } from '#libs/contracts';
import { UsageError } from '../../exit-codes.js';
import { safeText } from '../../output/table.js';
import type { Session } from '../../session.js';
import { prepareUpload } from '../../upload-body.js';

/** The manager answers when it has unpacked the whole package. */
const CHECK_MS = 600_000;

/** Gives the manager the packages for an upgrade, and returns their ids. */
export async function uploadPackages(session: Session, paths: readonly string[]): Promise<string[]> {
  if (paths.length > MOST_PACKAGES)
    throw new UsageError(
      `${paths.length} files are too many. Give the packages of one release, at most ${MOST_PACKAGES}.`,
    );
  // A mistyped name is reported before any file is sent.
  const uploads = await Promise.all(paths.map((path) => prepareUpload(path, 'Give the .deb files in it.')));
  const ids = new Set<string>();
  for (const { request } of uploads) {
    const file = basename(request.body);
    const sent = { ...request, params: { query: { name: file } } };
    const { id, sha256 } = unwrap(await session.withTimeout(CHECK_MS).POST('/api/v1/upgrade-packages', sent)).body;
    session.printer.note(safeText(`Uploaded ${file} (SHA-256 ${sha256}).`));
    ids.add(id);
  }
  return [...ids];
}
