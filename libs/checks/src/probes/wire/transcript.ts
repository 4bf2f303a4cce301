const LIMIT_BYTES = 4096;
const CUT = '…';

/** Escapes every control character except the newline, so that a terminal or web page can show the text safely. */
export function printable(text: string): string {
  return text.replace(/\r\n/g, '\n').replace(/[^\P{Cc}\n]|[\p{Cf}\u2028\u2029]/gu, (character) => {
    const code = character.codePointAt(0) ?? 0;
    return `\\x${code.toString(16).padStart(2, '0')}`;
  });
}

/** Shortens text to one line of at most `limit` characters, for use in a reason. */
export function excerpt(text: string, limit = 120): string {
  // An SSH server, for example, sends binary data right after its greeting.
  const binaryAt = text.indexOf('\n\0');
  const shown = binaryAt > 0 ? `${text.slice(0, binaryAt).trim()}${CUT}` : text.trim();
  const line = printable(shown).replaceAll('\n', ' ⏎ ');
  return line.length > limit ? `${line.slice(0, limit)}${CUT}` : line;
}

/** Records the first 4 KiB (UTF-8) of what a probe sent and received. */
export class Transcript {
  private text = '';
  private bytes = 0;
  private isFull = false;

  add(direction: '>' | '<' | '*', what: string): void {
    for (const line of printable(what.slice(0, LIMIT_BYTES)).replace(/\n$/, '').split('\n')) {
      this.append(`${direction} ${line}\n`);
    }
  }

  /** Null if nothing was recorded. */
  get raw(): string | null {
    return this.text === '' ? null : this.text.trimEnd();
  }

  private append(line: string): void {
    if (this.isFull) return;
    const length = Buffer.byteLength(line);
    this.isFull = this.bytes + length > LIMIT_BYTES - CUT.length * 3;
    if (this.isFull) {
      const room = Math.max(0, LIMIT_BYTES - CUT.length * 3 - this.bytes);
      this.text +=
        Buffer.from(line)
          .subarray(0, room)
          .toString('utf8')
          .replace(/\uFFFD+$/, '') + CUT;
      return;
    }
    this.text += line;
    this.bytes += length;
  }
}
