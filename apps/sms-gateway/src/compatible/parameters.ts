import { getBOMEncoding } from '@exodus/bytes/encoding.js';
import { DomainError } from '#libs/errors';

export const invalid = (message: string): DomainError => new DomainError('invalid-input', message);

const PARAMETERS_MAX = 10_000;

const unescape = (text: string): string =>
  text
    .replaceAll('+', ' ')
    .replace(/%([\da-f]{2})/gi, (_escape, hex: string) => String.fromCharCode(parseInt(hex, 16)));

/** The parameters of a request by their names in lower case. Values stay octets, because each may have its own charset. */
export class Parameters {
  private readonly values = new Map<string, Buffer>();

  /** Adds a query or a form, in which each character stands for one octet. */
  addForm(form: string): this {
    const pairs = form.split('&', PARAMETERS_MAX + 1);
    if (pairs.length > PARAMETERS_MAX) throw invalid(`The request has more than ${PARAMETERS_MAX} parameters.`);
    for (const pair of pairs) {
      const at = pair.indexOf('=');
      if (at > 0) this.add(unescape(pair.slice(0, at)), Buffer.from(unescape(pair.slice(at + 1)), 'latin1'));
    }
    return this;
  }

  /** The first value of a name counts, and an empty value counts as none. */
  add(name: string, value: Buffer): void {
    if (value.length > 0 && !this.values.has(name.toLowerCase())) this.values.set(name.toLowerCase(), value);
  }

  octets(name: string): Buffer | undefined {
    return this.values.get(name);
  }

  /** Refuses a value that is not valid in its charset, rather than sending question marks. */
  text(name: string, charset = 'utf-8'): string | undefined {
    const octets = this.values.get(name);
    if (octets === undefined) return undefined;
    try {
      const label = /^(ucs-?2(be)?|utf-?16)$/i.test(charset) ? (getBOMEncoding(octets) ?? 'utf-16be') : charset;
      return new TextDecoder(label, { fatal: true }).decode(octets);
    } catch {
      throw invalid(`The parameter ${name} is not valid in its charset, or that charset is unknown.`);
    }
  }

  /** Kannel's clients use -1 for "not set". */
  integer(
    name: string,
    most: number,
    fault = `The parameter ${name} must be a number from 0 to ${most}.`,
  ): number | undefined {
    const text = this.text(name)?.trim();
    if (text === undefined || text === '-1') return undefined;
    if (!/^\d+$/.test(text) || Number(text) > most) throw invalid(fault);
    return Number(text);
  }
}
