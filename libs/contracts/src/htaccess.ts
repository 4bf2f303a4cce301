import { z } from 'zod';
import { HTACCESS_EFFECTS, MAX_HTACCESS_NOTES } from './htaccess-notes.js';
import { id } from './values.js';

const htaccessNote = z.object({
  /** The path below the document root. */
  file: z.string().max(300),
  line: z.int().min(1),
  text: z.string().max(300),
  effect: z.enum(HTACCESS_EFFECTS),
  /** What visitors get and what to do, where the effect alone does not say it. */
  explanation: z.string().max(500).optional(),
});

export const htaccessQuestion = z.strictObject({ siteId: id });

/** Result of `htaccess.examine`. */
export const htaccessAnswer = z.object({
  fileCount: z.int().min(0),
  /** False if the site has too many files to search them all in time. */
  isComplete: z.boolean(),
  noteCount: z.int().min(0),
  /** The most serious first. */
  notes: z.array(htaccessNote).max(MAX_HTACCESS_NOTES),
});

export type HtaccessNote = z.infer<typeof htaccessNote>;
export type HtaccessAnswer = z.infer<typeof htaccessAnswer>;
