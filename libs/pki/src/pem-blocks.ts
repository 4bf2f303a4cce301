/** One part of a PEM text (RFC 7468). */
export interface PemBlock {
  /** `CERTIFICATE`, `EC PRIVATE KEY` … */
  readonly label: string;
  readonly isEncrypted: boolean;
  /** The block in the RFC's strict format: 64 characters per line, with LF line endings. */
  readonly pem: string;
}

const BLOCK = /-----BEGIN ([A-Z0-9 ]+)-----([^-]*(?:-[^-]+)*?)-----END \1-----/g;

/**
 * Extracts all blocks of a PEM text, however it was saved or pasted. It tolerates surrounding text, Windows line
 * endings, a byte order mark, indentation, and literal `\n` as in JSON or environment variables.
 */
export function pemBlocks(text: string): PemBlock[] {
  const plain = text.replaceAll(/\\r|\r/g, '').replaceAll('\\n', '\n');
  return [...plain.matchAll(BLOCK)].map(([, label = '', inner = '']) => {
    const isEncrypted = label === 'ENCRYPTED PRIVATE KEY' || /^\s*Proc-Type:.*ENCRYPTED/m.test(inner);
    const body = inner.replaceAll(/^\s*[\w-]+:.*$/gm, '').replaceAll(/\s+/g, '');
    const lines = body.match(/.{1,64}/g) ?? [];
    return { label, isEncrypted, pem: `-----BEGIN ${label}-----\n${lines.join('\n')}\n-----END ${label}-----\n` };
  });
}
