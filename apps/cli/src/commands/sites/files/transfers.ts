import { createHash } from 'node:crypto';
import { createWriteStream, statSync } from 'node:fs';
import { lstat, rename, rm, stat } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { toPlainFileName, unwrap } from '#libs/api-client';
import { FILE_LIMITS } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import type { ChangeOptions } from '../../../change.js';
import { UsageError } from '../../../exit-codes.js';
import { sizeText } from '../../../output/sizes.js';
import { safeText } from '../../../output/table.js';
import type { Session } from '../../../session.js';
import { prepareUpload } from '../../../upload-body.js';
import { nodeIdOf } from '../../nodes/nodes.js';

export const SITE_FILE = '/api/v1/sites/{id}/files/content';
export const IMPORT_FILE = '/api/v1/nodes/{id}/import-files/content';

export interface RemoteFile {
  readonly route: typeof SITE_FILE | typeof IMPORT_FILE;
  /** The site or the node. */
  readonly id: string;
  readonly path: string;
}

/** A source that is already in the cluster has a plain name, so a slash marks a file on this computer. */
export const isLocalPath = (source: string): boolean => source.includes('/');

export async function uploadFile(
  session: Session,
  local: string,
  remote: RemoteFile,
  replaces: boolean,
): Promise<void> {
  const { request, bytes } = await prepareUpload(local, 'Pack a directory, and upload the archive.');
  const { route, id, path } = remote;
  const params = { path: { id }, query: { path }, header: replaces ? { 'If-Match': '*' } : {} };
  unwrap(await session.withTimeout(FILE_LIMITS.workMs).PUT(route, { ...request, params }));
  session.printer.note(safeText(`Uploaded ${path} (${sizeText(bytes)}).`));
}

/** Returns the local path for a download, and throws if that path is taken. */
async function chooseTarget(to: string, name: string, replaces: boolean): Promise<string> {
  const target = (await stat(to).catch(() => null))?.isDirectory() === true ? join(to, name) : to;
  const existing = await lstat(target).catch(() => null);
  if (existing !== null && !(replaces && existing.isFile())) throw new UsageError(`${target} already exists.`);
  return target;
}

/** The archive of a directory has no known length, and only the manager knows its format. */
function nameDownload(path: string, headers: Headers): string {
  const [, archive] = /filename\*=UTF-8''(.+\.(?:zip|tar\.gz))$/.exec(headers.get('content-disposition') ?? '') ?? [];
  return basename(archive === undefined || headers.has('content-length') ? path : decodeURIComponent(archive));
}

/** `to` is a file, a directory, or `-` for standard output. A file appears only when it is complete. */
export async function downloadFile(session: Session, remote: RemoteFile, to: string, replaces: boolean): Promise<void> {
  const { route, id, path } = remote;
  const request = { params: { path: { id }, query: { path } }, parseAs: 'stream' } as const;
  const answer = await session.withTimeout(FILE_LIMITS.workMs).GET(route, request);
  unwrap(answer);
  const contents = (answer.response.body ?? []) as AsyncIterable<Uint8Array>;
  if (to === '-') {
    for await (const chunk of contents) {
      if (!session.printer.isRead) break;
      await session.printer.relay('stdout', Buffer.from(chunk));
    }
    return;
  }
  const target = await chooseTarget(to, nameDownload(path, answer.response.headers), replaces).catch(
    async (error: unknown) => {
      await answer.response.body?.cancel();
      throw error;
    },
  );
  const unfinished = `${target}.part-${process.pid}`;
  try {
    await pipeline(contents, createWriteStream(unfinished, { flags: 'wx', mode: 0o600, flush: true }));
    await rename(unfinished, target);
  } catch (error) {
    await rm(unfinished, { force: true });
    throw new DomainError('command-failed', `${path} was not downloaded: ${messageOf(error)}`);
  }
  session.printer.note(safeText(`Downloaded ${target}.`));
}

/** Names an upload so that it can replace only an earlier upload of the same file. */
export function nameUniquely(local: string): string {
  const found = statSync(local, { throwIfNoEntry: false });
  const identity = [hostname(), resolve(local), found?.size, found?.mtimeMs].join();
  const mark = createHash('sha256').update(identity).digest('hex').slice(0, 8);
  return toPlainFileName(basename(local)).replace(/(\.tar|\.sql)?(\.\w+)?$/i, `-${mark}$&`);
}

/** Uploads the source of an import into a node's import directory, and returns its name there. */
export async function uploadSource(
  session: Session,
  local: string,
  node: string,
  { dryRun }: ChangeOptions,
  path = nameUniquely(local),
): Promise<string> {
  if (dryRun === true)
    throw new UsageError(`A dry run uploads nothing. Use "directorate files imports upload ${node} FILE" first.`);
  await uploadFile(session, local, { route: IMPORT_FILE, id: await nodeIdOf(session, node), path }, true);
  return path;
}
