import type { Socket } from 'node:net';
import { finished, Readable } from 'node:stream';
import { FILE_LIMITS, type FileAnswer, fileAnswer, type FileRequest } from '#libs/contracts';
import { DomainError, ENCODING_ADVICE, messageOf, OwnerConflict } from '#libs/errors';
import { readLine, relayBytes } from '#libs/pki';

const PREPARE_MS = 20_000;
const LENGTH_BYTES = 4;

const interrupted = (): DomainError =>
  new DomainError('node-unreachable', 'The download was interrupted.', { forOwner: 'The download was interrupted.' });

/** One action on files, in the steps that `FILES_PATH` describes. */
export class FileConnection {
  private constructor(private readonly socket: Socket) {}

  /** Has the node check the request. Nothing has changed if this fails. */
  static async prepare(socket: Socket, request: FileRequest): Promise<FileConnection> {
    const connection = new FileConnection(socket);
    socket.on('timeout', () => socket.destroy(new Error('no progress in time'))).setTimeout(PREPARE_MS);
    socket.write(`${JSON.stringify(request)}\n`);
    await connection.readAnswer();
    const isTransfer = ['list', 'read', 'write'].includes(request.order.action);
    socket.setTimeout(isTransfer ? FILE_LIMITS.stallMs : FILE_LIMITS.workMs);
    return connection;
  }

  async perform(contents?: Readable): Promise<FileAnswer> {
    const { socket } = this;
    socket.write('\n');
    const discardRest = contents && relayBytes(contents, socket);
    if (contents !== undefined) {
      // After the last byte, the node may need a long time to write its cache to disk.
      finished(contents, (error) => (error ? socket.destroy(error) : socket.setTimeout(FILE_LIMITS.workMs)));
    }
    try {
      return await this.readAnswer();
    } catch (cause) {
      if (cause instanceof DomainError) throw cause;
      throw new DomainError('node-unreachable', `The action was interrupted: ${messageOf(cause)}.`, {
        cause,
        hint: 'No file is left half written. Check the result, and try again.',
        forOwner: 'The action was interrupted. No file is left half written. Check the result, and try again.',
      });
    } finally {
      discardRest?.();
    }
  }

  /** The stream fails unless it gets exactly this many bytes, so that a broken download never looks complete. */
  readContents(bytes: number): Readable {
    const { socket } = this;
    async function* readExactly(): AsyncGenerator<Buffer> {
      let left = bytes;
      if (left === 0) return;
      for await (const chunk of socket as AsyncIterable<Buffer>) {
        yield chunk.subarray(0, left);
        left -= chunk.length;
        if (left <= 0) return;
      }
      throw interrupted();
    }
    return Readable.from(readExactly(), { objectMode: false }).once('close', () => this.close());
  }

  /** Joins the parts of an archive. The stream fails unless it gets the last one. */
  readParts(): Readable {
    const { socket } = this;
    async function* joinParts(): AsyncGenerator<Buffer> {
      let rest: Buffer = Buffer.alloc(0);
      let left = 0;
      for await (const chunk of socket as AsyncIterable<Buffer>) {
        rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
        while (rest.length >= (left === 0 ? LENGTH_BYTES : 1)) {
          if (left === 0) {
            [left, rest] = [rest.readUInt32BE(), rest.subarray(LENGTH_BYTES)];
            if (left === 0) return;
          }
          const bytes = rest.subarray(0, left);
          [left, rest] = [left - bytes.length, rest.subarray(bytes.length)];
          if (bytes.length > 0) yield bytes;
        }
      }
      throw interrupted();
    }
    return Readable.from(joinParts(), { objectMode: false }).once('close', () => this.close());
  }

  close(): void {
    this.socket.destroy();
  }

  private async readAnswer(): Promise<FileAnswer> {
    try {
      const answer = fileAnswer.parse(JSON.parse(await readLine(this.socket, FILE_LIMITS.lineBytes)));
      if (answer.refusal === undefined) return answer;
      const { code, message, needsEncoding } = answer.refusal;
      if (needsEncoding === true) throw new DomainError('encoding-required', message, ENCODING_ADVICE);
      // Only the worker reports conflicts. It runs in the site's sandbox, and sees nothing but the site's files.
      if (code === 'conflict') throw new OwnerConflict(message);
      throw new DomainError(code, message, code === 'too-many-requests' ? { retryAfterSeconds: 1 } : {});
    } catch (error) {
      this.close();
      throw error;
    }
  }
}
