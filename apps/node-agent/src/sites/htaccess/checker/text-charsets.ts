import { isAscii, isUtf8 } from 'node:buffer';
import { PLAIN_TEXT_FILE } from '#libs/sites';
import { signatureOf, type SiteFiles } from './site-files.js';
import type { Target } from './target.js';

const SAMPLE_BYTES = 2 ** 16;

/**
 * Finds the text files of one site that are UTF-8. Browsers guess an older encoding for a text without a charset, which
 * is right for the other files, so those must stay without one.
 */
export class TextCharsets {
  /** The result for each file, by its signature. */
  private readonly scanned = new Map<string, boolean>();

  constructor(private readonly files: SiteFiles) {}

  /** An estimate of the memory in use. */
  get bytes(): number {
    return this.scanned.size * 150;
  }

  needsUtf8({ root, file, stats }: Target): boolean {
    if (typeof stats !== 'object' || !PLAIN_TEXT_FILE.test(file)) return false;
    return this.scanned.getOrInsertComputed(signatureOf(stats), () => {
      const sample = this.files.read(root + file, SAMPLE_BYTES) ?? '';
      // The end of the sample can lie inside a character.
      if (stats.size > SAMPLE_BYTES) return isUtf8(toBytes(sample.replace(/[\xc2-\xf4][\x80-\xbf]{0,2}$/, '')));
      return !isAscii(toBytes(sample)) && isUtf8(toBytes(sample));
    });
  }

  clear(): void {
    this.scanned.clear();
  }
}

const toBytes = (text: string): Buffer => Buffer.from(text, 'latin1');
