import { kindOf } from '#libs/kinds';
import { readPublicKeys } from '#libs/uploads';
import { type Json, part, without } from '../kinds.js';
import type { ApplyKind } from './apply-kind.js';
import { describedKind } from './described.js';

/** Writes the keys as the manager stores them, so that a key in another format does not count as a change. */
function withStoredKeys(body: Json): Json {
  const spec = part(body, 'spec');
  const pasted: unknown = spec['publicKeys'];
  const isList = Array.isArray(pasted) && pasted.every((text): text is string => typeof text === 'string');
  const read = isList ? readPublicKeys(pasted) : null;
  return read !== null && 'keys' in read ? { ...body, spec: { ...spec, publicKeys: read.keys } } : body;
}

/** Passwords are never exported. A document without a password keeps the current password. */
export const uploadAccount: ApplyKind = {
  ...describedKind(kindOf('upload-account')),
  changeOf: (body) => withStoredKeys(without(body, 'site')),
};
