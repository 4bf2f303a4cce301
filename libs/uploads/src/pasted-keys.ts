import { DAMAGED, examineKeyBlob, type KeyFault } from './key-blob.js';
import { keyBlobOf } from './ssh-wire.js';

type KeyOrFault = { readonly key: string } | { readonly fault: string };

const COMMENT_MAX_LENGTH = 100;
const MAX_WRAPPED_LINES = 50;
/** Every key begins like this. In a comment, it is a further key that would be lost. */
const FURTHER_KEY = /\bAAAA[\w+/]{16}/;
const RFC_4716 = /^-+ ?BEGIN SSH2 PUBLIC KEY ?-+\n([^]*?)\n-+ ?END SSH2 PUBLIC KEY ?-+$/gm;
/** The options, the type and the rest of a line of `authorized_keys`; see sshd(8). */
const KEY_LINE = /^(?:((?:"(?:\\.|[^"\\])*"|[^\s"])+)\s+)??((?:ssh|ecdsa|sk)-[\w@.-]+)(?:\s+(.*))?$/s;
/** Options that only concern shells and forwarding, which an upload account does not have in any case. */
const HARMLESS_OPTION =
  /^(restrict|(no-)?(pty|user-rc|(agent|port|x11)-forwarding)|environment|permitopen|permitlisten|tunnel)$/i;

/** Texts that people paste by mistake. The messages never repeat the text, because it may be secret. */
const MISTAKES: readonly (readonly [pattern: RegExp, fault: string])[] = [
  [
    /PRIVATE KEY ?--|^PuTTY-User-Key-File-/m,
    'has a private key, which must stay with its owner. Use the .pub file, or the public key that PuTTYgen shows',
  ],
  [/--BEGIN (RSA )?PUBLIC KEY--/, 'has a key in PEM format. Convert it with "ssh-keygen -i -m PKCS8 -f FILE"'],
  [/-cert-v01@openssh\.com\s/, 'has an SSH certificate, which the server does not support. Use the plain public key'],
  [/^(\d+ )?(SHA256|MD5):/m, 'has the fingerprint of a key. Use the key itself, which is in the .pub file'],
];

/**
 * Reads public keys as people paste them: lines of OpenSSH's `.pub` and `authorized_keys` files, also if a mail program
 * has wrapped them, and the RFC 4716 files that PuTTYgen saves. Returns each key once, as `TYPE BASE64 COMMENT`.
 */
export function readPublicKeys(texts: readonly string[]): { readonly keys: string[] } | { readonly fault: string } {
  const keys = new Map<string, string>();
  for (const read of texts.flatMap(readText)) {
    if ('fault' in read) return read;
    if (!keys.has(keyBlobOf(read.key))) keys.set(keyBlobOf(read.key), read.key);
  }
  return { keys: [...keys.values()] };
}

function readText(pasted: string): KeyOrFault[] {
  const text = pasted
    .replaceAll(/\p{Cf}/gu, '')
    .split(/\r\n?|[\n\u2028\u2029]/)
    .map((line) => line.trim())
    .join('\n');
  const mistake = MISTAKES.find(([pattern]) => pattern.test(text));
  if (mistake !== undefined) return [{ fault: mistake[1] }];
  // Splitting at a pattern with one group puts the bodies of the files at the odd positions.
  return text.split(RFC_4716).flatMap((part, index) => (index % 2 === 1 ? [readRfc4716(part)] : readLines(part)));
}

function readRfc4716(body: string): KeyOrFault {
  const lines = body.replaceAll('\\\n', '').split('\n');
  const comment = lines.find((line) => /^comment:/i.test(line))?.replace(/^comment:\s*"?|"$/gi, '');
  return toKey(lines.filter((line) => !line.includes(':')).join(''), comment ?? '');
}

function readLines(text: string): KeyOrFault[] {
  const entries: string[] = [];
  for (const line of text.split('\n').filter((one) => one !== '' && !one.startsWith('#'))) {
    entries.push(KEY_LINE.test(line) || entries.length === 0 ? line : `${entries.pop() ?? ''} ${line}`);
  }
  return entries.map(readEntry);
}

function readEntry(entry: string): KeyOrFault {
  const [, options = '', type, rest = ''] = KEY_LINE.exec(entry) ?? [];
  if (type === undefined) {
    return { fault: 'has a line that is not a public key. A key begins with ssh-ed25519, ssh-rsa or ecdsa-sha2' };
  }
  const names = options.replaceAll(/="(?:\\.|[^"\\])*"/g, '').split(',');
  const option = names.find((name) => name !== '' && !HARMLESS_OPTION.test(name));
  if (option !== undefined) {
    // Dropping a restriction such as from= would give the key more access than its owner expects.
    const named = /^[\w-]{1,30}$/.test(option) ? `the option ${option}` : 'an option';
    return { fault: `has a key with ${named}, which the server cannot enforce. Remove the text before ${type}` };
  }
  // A wrapped key has several words. The first words that form a complete key are the key, and the rest is its comment.
  const words = rest.split(/\s+/);
  for (let count = 1; count <= Math.min(words.length, MAX_WRAPPED_LINES); count += 1) {
    const read = toKey(words.slice(0, count).join(''), words.slice(count).join(' '));
    if (!('isDamaged' in read)) return read;
  }
  return { fault: DAMAGED.fault };
}

function toKey(base64: string, comment: string): KeyOrFault | KeyFault {
  const examined = examineKeyBlob(base64);
  if ('fault' in examined) return examined;
  if (FURTHER_KEY.test(comment)) return { fault: 'has two keys in one line. Put each key on a line of its own' };
  const shown = comment.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();
  const words = [examined.type, Buffer.from(base64, 'base64').toString('base64'), shown.slice(0, COMMENT_MAX_LENGTH)];
  // Cutting the comment can leave half of a character, which PostgreSQL refuses to store.
  return {
    key: words
      .join(' ')
      .replaceAll(/\p{Cs}/gu, '')
      .trimEnd(),
  };
}
