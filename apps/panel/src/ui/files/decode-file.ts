import { legacyHookDecode } from '@exodus/bytes/encoding-browser.js';

/** A file from the user's computer, and the encoding in which it is read unless it has a byte order mark. */
export interface PickedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly encoding: string;
}

export const readPickedFile = async (file: File): Promise<PickedFile> => ({
  name: file.name,
  bytes: new Uint8Array(await file.arrayBuffer()),
  encoding: 'utf-8',
});

/** Invalid bytes become U+FFFD. */
export const decodeFile = ({ bytes, encoding }: PickedFile): string => legacyHookDecode(bytes, encoding);
