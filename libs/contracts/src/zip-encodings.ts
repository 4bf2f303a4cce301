import { z } from 'zod';

/** The encodings of names in ZIP archives. Windows uses the DOS code page of its language, and does not record it. */
export const ZIP_ENCODINGS = [
  'cp437',
  'cp850',
  'cp852',
  'cp775',
  'cp857',
  'cp737',
  'cp866',
  'cp862',
  'windows-874',
  'gbk',
  'big5',
  'shift_jis',
  'euc-kr',
  'windows-1250',
  'windows-1251',
  'windows-1252',
] as const;

/** An agent that reads an earlier version of the messages would ignore the encoding, and guess. */
export const ZIP_ENCODINGS_SINCE = 5;

export const zipEncoding = z.enum(ZIP_ENCODINGS);

export type ZipEncoding = z.infer<typeof zipEncoding>;
