import { NfsStatusError } from '../errors.js';
import { ALL_ACCESS } from '../rights.js';
import type { Caller } from '../rpc/client.js';
import type { Attributes4 } from '../v4/attributes.js';
import type { MinorVersion } from '../v4/compound.js';
import { converse, type Conversation } from '../v4/conversation.js';
import {
  changeNothing,
  getAccess,
  getAttributes,
  getHandle,
  getSecurity,
  lookUp,
  putHandle,
  putRootHandle,
  readLink,
} from '../v4/operations.js';
import { attempt, valueOf } from './attempt.js';
import { askRights, mayWrite, type Owner, type ExportView } from './export-view.js';
import { findSitesDirectory, type Entry } from './sites-directory.js';

const [FOLDER, LINK] = [2, 5];

/** Parses an owner name: Linux with `sec=sys` sends `1000`, and other servers send names such as `root@example.org`. */
function idOf(name: string | undefined): number | null {
  if (name === undefined) return null;
  if (/^\d{1,10}$/.test(name)) return Number(name);
  return /^root(@|$)/.test(name) ? 0 : null;
}

const ownerOf = ({ mode, owner, group }: Attributes4): Owner | null =>
  mode === undefined ? null : { mode, uid: idOf(owner), gid: idOf(group) };

/**
 * Formats the fsid attribute. Linux puts the number from the export option `fsid=` into the major half, and 0 into the
 * minor half.
 */
const fsidOf = ({ fsid }: Attributes4): string | null =>
  fsid === undefined ? null : fsid.minor === 0n ? `${fsid.major}` : `${fsid.major}:${fsid.minor}`;

const size = (value: bigint | undefined): number | null => (value === undefined ? null : Number(value));

async function takesChanges(conversation: Conversation, handle: Buffer): Promise<boolean | null> {
  const answer = await attempt(conversation.run([putHandle(handle), changeNothing]));
  if ('value' in answer) return true;
  return answer.error instanceof NfsStatusError && answer.error.status === 'NFS4ERR_ROFS' ? false : null;
}

async function inspectExport(
  conversation: Conversation,
  minor: MinorVersion,
  names: readonly string[],
): Promise<ExportView> {
  const [, ...found] = await conversation.run([putRootHandle, ...names.map(lookUp), getHandle]);
  const handle = found.at(-1) as Buffer;
  const [, attributes] = await conversation.run([putHandle(handle), getAttributes()]);
  const owner = ownerOf(attributes);
  const rights = valueOf(
    await attempt(
      askRights(owner, async (who) => (await conversation.run([putHandle(handle), getAccess(ALL_ACCESS)], who))[1]),
    ),
  );
  return {
    version: `4.${minor}`,
    fsid: fsidOf(attributes),
    isFolder: attributes.type === FOLDER,
    space: {
      totalBytes: size(attributes.totalBytes),
      freeBytes: size(attributes.freeBytes),
      totalFiles: size(attributes.totalFiles),
      freeFiles: size(attributes.freeFiles),
    },
    flavours: valueOf(await attempt(askFlavours(conversation, names))),
    leaseSeconds: attributes.leaseSeconds ?? null,
    hardLinks: attributes.hardLinks ?? null,
    symbolicLinks: attributes.symbolicLinks ?? null,
    ignoresCase: attributes.ignoresCase ?? null,
    owner,
    rights,
    takesChanges: rights === null || mayWrite(rights) ? null : await takesChanges(conversation, handle),
  };
}

/**
 * Queries the security flavours of a path. Returns null for the root directory, because the only query that works in
 * every minor version asks about a name inside a directory.
 */
async function askFlavours(conversation: Conversation, names: readonly string[]): Promise<readonly string[] | null> {
  const name = names.at(-1);
  if (name === undefined) return null;
  const results = await conversation.run([putRootHandle, ...names.slice(0, -1).map(lookUp), getSecurity(name)]);
  return results.at(-1) as readonly string[];
}

async function during<Value>(
  caller: Caller,
  minor: MinorVersion,
  work: (conversation: Conversation) => Promise<Value>,
): Promise<Value> {
  const conversation = await converse(caller, minor);
  try {
    return await work(conversation);
  } finally {
    await attempt(conversation.end());
  }
}

export const seeByV4 = (caller: Caller, minor: MinorVersion, names: readonly string[]): Promise<ExportView> =>
  during(caller, minor, (conversation) => inspectExport(conversation, minor, names));

async function entryAt(conversation: Conversation, path: string): Promise<Entry | null> {
  const way = [putRootHandle, ...path.split('/').filter(Boolean).map(lookUp)];
  const results = valueOf(await attempt(conversation.run([...way, getAttributes()])));
  if (results === null) return null;
  const { type, owner } = results.at(-1) as Attributes4;
  const kind = type === FOLDER ? 'folder' : type === LINK ? 'link' : 'other';
  const target = kind === 'link' ? valueOf(await attempt(conversation.run([...way, readLink]))) : null;
  return { kind, owner: idOf(owner), target: (target?.at(-1) as string | undefined) ?? null };
}

/** Finds the directory that holds the sites. Returns null if the path does not lead to a directory. */
export const findSitesByV4 = (caller: Caller, minor: MinorVersion, path: string): Promise<string | null> =>
  during(caller, minor, (conversation) => findSitesDirectory(path, (one) => entryAt(conversation, one)));

/** Queries the security flavours alone, for a client that is refused access to the directory. */
export const flavoursByV4 = (
  caller: Caller,
  minor: MinorVersion,
  names: readonly string[],
): Promise<readonly string[] | null> => during(caller, minor, (conversation) => askFlavours(conversation, names));

/**
 * Tests only whether the directory is accessible. Linux checks the client's port when a handle is used, not when it is
 * looked up.
 */
export const enterByV4 = (caller: Caller, minor: MinorVersion, names: readonly string[]): Promise<void> =>
  during(caller, minor, async (conversation) => {
    await conversation.run([putRootHandle, ...names.map(lookUp), getAttributes()]);
  });
