import { readFileSync } from 'node:fs';
import { type DecodedText, decodeText } from '#libs/domain';

/** Reads a text file, or standard input for `-`. */
export const readText = (path: string): DecodedText => decodeText(readFileSync(path === '-' ? 0 : path));
