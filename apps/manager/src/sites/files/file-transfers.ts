import { applyDecorators, Injectable } from '@nestjs/common';
import { ApiBody, ApiConsumes, ApiHeader, ApiResponse } from '@nestjs/swagger';
import type { FastifyReply } from 'fastify';
import type { ErrorCode } from '#libs/errors';
import { BYTES, readUploadLength } from '../../platform/http/bodies/streamed-bodies.js';
import { Creates, Refuses } from '../../platform/http/openapi.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { UploadQuery } from './file.dto.js';
import { type FileAccess, Files } from './files.service.js';

export const FILE_REFUSALS = ['not-found', 'invalid-input', 'conflict', 'node-unreachable'] as const;
const CONTENTS = { schema: { type: 'string', format: 'binary' } } as const;
const VERSION = {
  ETag: { description: 'The SHA-256 of a file of up to 4 MiB.', schema: { type: 'string' } },
} as const;

export const Downloads = (): MethodDecorator =>
  applyDecorators(
    ApiResponse({ status: 200, description: 'The contents.', headers: VERSION, content: { [BYTES]: CONTENTS } }),
    Refuses(...FILE_REFUSALS),
  );

export const Uploads = (): MethodDecorator =>
  applyDecorators(
    ApiConsumes(BYTES),
    ApiBody({ ...CONTENTS, required: false }),
    ApiHeader({
      name: 'If-Match',
      required: false,
      description: 'The ETag of the file to replace, or `*` for any file or none. Without it, the file must be new.',
    }),
    ApiResponse({ status: 204, description: 'The file is on the disk.', headers: VERSION }),
    Refuses(...FILE_REFUSALS, 'name-taken', 'precondition-failed'),
  );

export const ChangesFiles = (...refusals: ErrorCode[]): MethodDecorator =>
  applyDecorators(
    ApiResponse({ status: 204, description: 'The action is complete.' }),
    Creates(...FILE_REFUSALS, 'name-taken', ...refusals),
  );

/** The HTTP side of uploads and downloads. */
@Injectable()
export class FileTransfers {
  constructor(private readonly files: Files) {}

  async download(access: FileAccess, path: string, reply: FastifyReply): Promise<void> {
    const { bytes, version = null, archive, contents } = await this.files.download(access, path);
    const name = path.split('/').findLast((part) => part !== '' && part !== '.') ?? access.subject.name;
    // A customer's page or script must never run with the panel's origin, whatever its name.
    await reply
      .headers({
        'content-type': BYTES,
        ...(bytes !== undefined && { 'content-length': bytes }),
        'content-disposition': describeAttachment(archive === undefined ? name : `${name}.${archive}`),
        'content-security-policy': "sandbox; default-src 'none'; frame-ancestors 'none'",
        ...(version !== null && { etag: `"${version}"` }),
      })
      .send(contents);
  }

  async upload(access: FileAccess, { path, checkBytes }: UploadQuery, reply: FastifyReply): Promise<void> {
    const { headers, raw } = reply.request;
    const sentBytes = readUploadLength(reply.request);
    const bytes = checkBytes ?? sentBytes;
    const order = { action: 'write', path, bytes, replaces: parseReplaced(headers['if-match']) } as const;
    if (checkBytes !== undefined) return this.files.check(access, order);
    const { version } = await this.files.upload(access, order, raw);
    if (version !== null) void reply.header('etag', `"${version}"`);
  }
}

function parseReplaced(ifMatch: string | undefined): string {
  if (ifMatch === undefined) return 'nothing';
  if (ifMatch === '*') return 'anything';
  // A proxy that compresses the download marks its ETag as weak.
  const [, version] = /^(?:W\/)?"([0-9a-f]{64})"$/.exec(ifMatch) ?? [];
  if (version !== undefined) return version;
  throw invalidInput([{ pointer: '/header/if-match', message: 'must be the ETag of the file, or *' }]);
}

/** See RFC 6266. */
function describeAttachment(escaped: string): string {
  const name = escaped.replaceAll(/\\x[0-9a-f]{2}/gi, '_');
  const encoded = encodeURIComponent(name).replaceAll(/['()*]/g, (mark) => `%${mark.charCodeAt(0).toString(16)}`);
  return `attachment; filename="${name.replaceAll(/[^\w. -]/g, '_')}"; filename*=UTF-8''${encoded}`;
}
