/** How the command line and the panel write nested SMS settings as one line. The API validates the values. */

export interface SmppParameter {
  readonly tag: number;
  readonly hex: string;
}

/** Parses `TAG=TEXT`, or `TAG=0xOCTETS`. */
export function parseSmppParameter(line: string): SmppParameter {
  const [, tag = '-1', value = ''] = /^\s*(\d+|0x[\da-f]+)\s*=(.*)$/i.exec(line) ?? [];
  const text = value.trim();
  const octets = Array.from(new TextEncoder().encode(text), (octet) => octet.toString(16).padStart(2, '0'));
  return { tag: Number(tag), hex: text.startsWith('0x') ? text.slice(2) : octets.join('') };
}

export function formatSmppParameter({ tag, hex }: SmppParameter): string {
  const text = hex.replaceAll(/../g, (pair) => String.fromCharCode(parseInt(pair, 16)));
  return `0x${tag.toString(16)}=${/^(?!0x)[!-~]+$/.test(text) ? text : `0x${hex}`}`;
}

/** Parses a phone number that may be followed by a name. */
export function parseContact(line: string): { readonly number: string; readonly name: string } {
  const [, number = line, name = ''] = /^([\d\s+()./-]*\d)(?:(?:\s*[,;]\s*|\s+)(.*))?$/.exec(line.trim()) ?? [];
  return { number, name };
}
