import { isUtf8 } from 'node:buffer';
import { DomainError } from '#libs/errors';

/** JSON is always UTF-8 (RFC 8259), but some clients, such as Windows PowerShell, send Latin-1 by default. */
export function findEncodingFault(body: Buffer): DomainError | null {
  if (isUtf8(body)) return null;
  const position = body.toString().indexOf('\uFFFD') + 1;
  return new DomainError('malformed-json', `The body is not valid UTF-8 at character ${position}.`, {
    hint: 'Encode the body as UTF-8.',
  });
}
