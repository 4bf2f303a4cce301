import { execFileSync } from 'node:child_process';
import { crc32 } from 'node:zlib';

export interface ZipEntry {
  readonly name: string;
  /** The name of the encoding for iconv(1). */
  readonly encoding?: string;
  /** How the archive also gives the name in UTF-8: by the flag, or in an extra field as WinRAR does. */
  readonly unicode?: 'flag' | 'extra-field';
}

const SYSTEMS = { windows: 0, unix: 3 } as const;
const UTF_8_FLAG = 0x800;
const UNICODE_PATH = 0x7075;
const REGULAR_FILE = 0o100644 * 2 ** 16;

const u16 = (...values: number[]): Buffer => Buffer.from(Uint16Array.from(values).buffer);
const u32 = (...values: number[]): Buffer => Buffer.from(Uint32Array.from(values).buffer);

/** Writes a ZIP archive of empty files, whose names are stored as the programs of other systems store them. */
export function createZip(entries: readonly ZipEntry[], system: keyof typeof SYSTEMS = 'windows'): Buffer {
  let [files, directory] = [Buffer.alloc(0), Buffer.alloc(0)];
  for (const { name, encoding = 'UTF-8', unicode } of entries) {
    const stored = execFileSync('iconv', ['-f', 'UTF-8', '-t', encoding], { input: name });
    const field = Buffer.concat([Buffer.of(1), u32(crc32(stored)), Buffer.from(name)]);
    const extra = unicode === 'extra-field' ? Buffer.concat([u16(UNICODE_PATH, field.length), field]) : Buffer.alloc(0);
    const flags = unicode === 'flag' ? UTF_8_FLAG : 0;
    const header = Buffer.concat([u16(20, flags, 0, 0, 33), u32(0, 0, 0), u16(stored.length, extra.length)]);
    const place = Buffer.concat([u16(0, 0, 0), u32(system === 'unix' ? REGULAR_FILE : 0, files.length)]);
    const madeBy = Buffer.of(20, SYSTEMS[system]);
    directory = Buffer.concat([directory, u32(0x02014b50), madeBy, header, place, stored, extra]);
    files = Buffer.concat([files, u32(0x04034b50), header, stored, extra]);
  }
  const counts = u16(0, 0, entries.length, entries.length);
  return Buffer.concat([files, directory, u32(0x06054b50), counts, u32(directory.length, files.length), u16(0)]);
}
