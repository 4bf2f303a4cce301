import { z } from 'zod';
import { KEPT_NAMES_SHOWN } from './kept-names.js';
import { id } from './values.js';
import { zipEncoding } from './zip-encodings.js';

/**
 * The manager upgrades a connection to this path of an agent for each action on files (ADR 0062):
 *
 * 1. The manager sends a `fileRequest`, and the node answers with a `fileAnswer`. Each is one line of JSON.
 * 2. Nothing has changed so far. To go on, the manager sends a newline, followed by the contents for `write`.
 * 3. The node sends a second `fileAnswer`, followed by the contents for `read`. The archive of a directory comes in
 *    parts. Each follows its length as four bytes, most significant first, and an empty part is the last.
 */
export const FILES_PATH = '/member/v1/files';
export const FILES_PROTOCOL = 'directorate-files';

export const FILE_LIMITS = {
  pathLength: 4096,
  /** For one page of a directory, and for the paths of one action. */
  entries: 1000,
  /** Only a file up to this size has a version, because the version is a hash of its contents. */
  versionedBytes: 4 * 2 ** 20,
  lineBytes: 8 * 2 ** 20,
  /** A transfer ends after this time without progress. */
  stallMs: 120_000,
  /** The time for an action that transfers nothing, such as unpacking. */
  workMs: 30 * 60_000,
} as const;

/** `\xNN` stands for one byte. It is the way to write control characters, and bytes that are not UTF-8. */
export const filePath = z
  .string()
  .max(FILE_LIMITS.pathLength)
  .regex(/^[^\p{Cc}\p{Cs}]*$/u, 'must write control characters as \\xNN');
export const fileMode = z.string().regex(/^0?[0-7]{3}$/, 'must be three octal digits, such as 644');
const paths = z.array(filePath).min(1).max(FILE_LIMITS.entries);
const count = z.int().min(0);
const version = z.string().regex(/^[0-9a-f]{64}$/);

export const fileOrder = z.discriminatedUnion('action', [
  z.object({ action: z.literal('list'), path: filePath, search: filePath, offset: count, limit: count }),
  z.object({ action: z.literal('read'), path: filePath }),
  z.object({
    action: z.literal('write'),
    path: filePath,
    bytes: count,
    replaces: z.union([z.enum(['nothing', 'anything']), version]),
  }),
  z.object({ action: z.literal('make-directory'), path: filePath }),
  z.object({ action: z.enum(['move', 'copy', 'pack']), paths, to: filePath }),
  z.object({ action: z.literal('remove'), paths }),
  z.object({ action: z.literal('set-mode'), paths, mode: fileMode, isRecursive: z.boolean() }),
  z.object({
    action: z.literal('unpack'),
    path: filePath,
    to: filePath,
    replacesFiles: z.boolean(),
    encoding: zipEncoding.optional(),
  }),
]);

/** Without a site, the order is for the node's import directory. */
export const fileRequest = z.object({ siteId: id.nullable(), order: fileOrder });

export const FILE_KINDS = ['file', 'directory', 'other'] as const;

const fileListing = z.object({
  total: count,
  entries: z.array(
    z.object({
      name: filePath,
      kind: z.enum(FILE_KINDS),
      bytes: count,
      mode: fileMode,
      modifiedAt: z.iso.datetime(),
      linkTarget: z.string().nullable(),
    }),
  ),
});

const examplePaths = z.array(z.string().transform((path) => path.slice(0, 200))).max(KEPT_NAMES_SHOWN);

export const fileAnswer = z.object({
  refusal: z
    .object({
      /** After `unavailable`, another node may accept the request. */
      code: z.enum(['conflict', 'not-found', 'name-taken', 'precondition-failed', 'too-many-requests', 'unavailable']),
      message: z.string().transform((text) => text.slice(0, 1000)),
      /** The order may succeed with another `encoding`. */
      needsEncoding: z.boolean().optional(),
    })
    .optional(),
  listing: fileListing.optional(),
  /** Some of the unpacked paths whose names are not UTF-8. */
  keptNames: examplePaths.optional(),
  /** Some of the unpacked paths whose modes keep visitors out. */
  closedPaths: examplePaths.optional(),
  /** Whether the unpacked pages were made readable, because all modes in the archive were private. */
  isOpened: z.boolean().optional(),
  /** The format in which a directory is read. */
  archive: z.enum(['zip', 'tar.gz']).optional(),
  /** Describes the file that was read or written. */
  file: z.object({ bytes: count, version: version.nullable() }).optional(),
});

export type FileOrder = z.infer<typeof fileOrder>;
export type FileRequest = z.infer<typeof fileRequest>;
export type FileAnswer = z.infer<typeof fileAnswer>;
export type FileListing = z.infer<typeof fileListing>;
export type FileFacts = NonNullable<FileAnswer['file']>;
