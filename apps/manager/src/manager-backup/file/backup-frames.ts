import { DomainError } from '#libs/errors';
import { type BackupHead, HEAD_MAX, readHead, renderHead } from './backup-head.js';
import { checksumSeal, type FrameSeal, passphraseSeal, TAG_BYTES } from './frame-seal.js';

const FRAME_BYTES = 256 * 1024;
const LAST = 0x8000_0000;

const sealOf = (head: Buffer, { encryption }: BackupHead, passphrase: string | null): Promise<FrameSeal> =>
  encryption === null || passphrase === null
    ? Promise.resolve(checksumSeal(head))
    : passphraseSeal(passphrase, encryption, head);

/**
 * Yields the bytes of a backup: the header, then frames. Each frame has a length (4 bytes; the highest bit marks the
 * last frame), a body and a tag. Only one frame is in memory at a time.
 */
export async function* writeFrames(
  head: BackupHead,
  passphrase: string | null,
  content: AsyncIterable<Buffer>,
): AsyncGenerator<Buffer> {
  const rendered = renderHead(head);
  const seal = await sealOf(rendered, head, passphrase);
  yield rendered;
  let index = 0;
  let waiting: Buffer = Buffer.alloc(0);
  const frame = (plain: Buffer, isLast: boolean): Buffer => {
    const { body, tag } = seal.close(plain, { index, isLast });
    index += 1;
    const length = Buffer.alloc(4);
    length.writeUInt32BE(body.length + (isLast ? LAST : 0));
    return Buffer.concat([length, body, tag]);
  };
  for await (const chunk of content) {
    waiting = waiting.length === 0 ? chunk : Buffer.concat([waiting, chunk]);
    while (waiting.length > FRAME_BYTES) {
      yield frame(waiting.subarray(0, FRAME_BYTES), false);
      waiting = waiting.subarray(FRAME_BYTES);
    }
  }
  yield frame(waiting, true);
}

/** Reads exact numbers of bytes from a stream of chunks. */
class ByteReader {
  private readonly source: AsyncIterator<Buffer>;
  private buffer: Buffer = Buffer.alloc(0);

  constructor(source: AsyncIterable<Buffer>) {
    this.source = source[Symbol.asyncIterator]();
  }

  /** Returns fewer bytes only at the end of the stream. */
  async read(length: number): Promise<Buffer> {
    while (this.buffer.length < length && (await this.more()));
    const taken = this.buffer.subarray(0, length);
    this.buffer = this.buffer.subarray(length);
    return taken;
  }

  /** The bytes that are buffered but not yet consumed. */
  get seen(): Buffer {
    return this.buffer;
  }

  async more(): Promise<boolean> {
    const next = await this.source.next();
    if (next.done === true) return false;
    this.buffer = Buffer.concat([this.buffer, next.value]);
    return true;
  }
}

export interface OpenedBackup {
  readonly head: BackupHead;
  /** Iterating throws if the file is truncated or damaged, or the passphrase is wrong. */
  readonly content: AsyncIterable<Buffer>;
}

export async function readFrames(
  bytes: AsyncIterable<Buffer>,
  passphrase: string | null,
  file: string,
): Promise<OpenedBackup> {
  const reader = new ByteReader(bytes);
  let found = reader.seen.length === 0 ? null : readHead(reader.seen, file);
  while (found === null) {
    const isMore = await reader.more();
    if (!isMore && reader.seen.length === 0) throw cut(file);
    found = readHead(reader.seen, file);
    if (!isMore && found === null) throw cut(file);
    if (reader.seen.length > 2 * HEAD_MAX && found === null) throw cut(file);
  }
  const { head, length } = found;
  if (head.encryption !== null && passphrase === null) {
    throw new DomainError('invalid-input', `${file} is encrypted.`, {
      hint: 'Pass the file that contains its passphrase with --passphrase-file.',
    });
  }
  if (head.encryption === null && passphrase !== null) {
    throw new DomainError('invalid-input', `${file} is not encrypted, so the passphrase cannot prove who wrote it.`, {
      hint: 'If you trust this file, omit --passphrase-file.',
    });
  }
  const rendered = Buffer.from(await reader.read(length));
  const seal = await sealOf(rendered, head, passphrase).catch(() => {
    throw damaged(file);
  });
  return { head, content: openFrames(reader, seal, { head, file }) };
}

async function* openFrames(
  reader: ByteReader,
  seal: FrameSeal,
  { head, file }: { readonly head: BackupHead; readonly file: string },
): AsyncGenerator<Buffer> {
  for (let index = 0; ; index += 1) {
    const prefix = await reader.read(4);
    if (prefix.length < 4) throw cut(file);
    const word = prefix.readUInt32BE();
    const isLast = word >= LAST;
    const length = isLast ? word - LAST : word;
    if (length > FRAME_BYTES) throw damaged(file);
    const body = await reader.read(length);
    const tag = await reader.read(TAG_BYTES);
    if (body.length < length || tag.length < TAG_BYTES) throw cut(file);
    const plain = seal.open(body, tag, { index, isLast });
    if (plain === null) throw index === 0 && head.encryption !== null ? unfitPassphrase(file) : damaged(file);
    yield plain;
    if (!isLast) continue;
    if ((await reader.read(1)).length > 0) throw damaged(file);
    return;
  }
}

const AGAIN = 'Copy it again from where it is stored, or use another backup.';
const cut = (file: string): DomainError =>
  new DomainError('invalid-input', `${file} is truncated: its end is missing.`, { hint: AGAIN });
const damaged = (file: string): DomainError =>
  new DomainError('invalid-input', `${file} is damaged: its integrity check failed.`, { hint: AGAIN });
const unfitPassphrase = (file: string): DomainError =>
  new DomainError('invalid-input', `The passphrase for ${file} is wrong, or the beginning of the file is damaged.`, {
    hint: 'Pass the file that was used for this backup with --passphrase-file.',
  });
