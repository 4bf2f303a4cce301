import { z } from 'zod';
import { directoryName } from './storage.js';
import { instant, line } from './values.js';
import { zipEncoding } from './zip-encodings.js';

const bytes = z.number().int().min(0);
const domains = z.array(line(300)).max(100);
const NAMED_MAX = 200;

/** The name of a directory or archive in the node's import directory. It cannot point outside of that directory. */
export const IMPORT_SOURCE = /^(?!\.)[^/\p{Cc}\p{Cf}\u2028\u2029]{1,255}$/u;
/** The path of the pages inside a source, at most eight levels deep. An empty path means the whole source. */
export const IMPORTED_PAGES = /^([^/\p{Cc}\p{Cf}\u2028\u2029]+(\/[^/\p{Cc}\p{Cf}\u2028\u2029]+){0,7})?$/u;
const source = z.string().regex(IMPORT_SOURCE, 'is not a valid name in the import directory');
const pages = z.string().max(1000).regex(IMPORTED_PAGES, 'is not a valid directory inside a source');

/** Requests a preview of an import. If `source` is null, the available sources are only listed. */
export const importQuestion = z.strictObject({
  domains,
  source: source.nullable(),
  from: pages.nullable(),
  encoding: zipEncoding.optional(),
});

/** Requests the import of pages into a site. */
export const siteImport = z.strictObject({
  site: directoryName,
  store: directoryName,
  domains,
  source,
  /** Null detects the directory automatically. */
  from: pages.nullable(),
  encoding: zipEncoding.optional(),
  /** How much the site can still grow. Null if unknown. */
  roomBytes: bytes.nullable(),
});

const leftOut = z.array(z.object({ path: line(1000), files: z.int().min(0), bytes })).max(NAMED_MAX);

/** Result of `import.examine`. */
export const importAnswer = z.object({
  /** The node's import directory. */
  folder: line(1000),
  sources: z
    .array(
      z.object({
        name: line(255),
        kind: z.enum(['folder', 'archive']),
        /** Null for directories. */
        bytes: bytes.nullable(),
        changedAt: instant,
      }),
    )
    .max(NAMED_MAX),
  /** Null if no source was given. */
  plan: z
    .object({
      /** The directory with the pages. Null if it has to be picked from `choices`. */
      from: line(1000).nullable(),
      choices: z.array(line(1000)).max(NAMED_MAX),
      files: z.int().min(0),
      bytes,
      leftOut,
    })
    .nullable(),
});

/** Result of `site.import`. */
export const importResult = z.object({
  from: line(1000),
  entries: z.int().min(0),
  /** The directory in the site that now holds its previous pages. */
  former: line(300),
  leftOut,
  /** What was done to keep files private, and what the owner has to check. */
  warnings: z.array(line(500)).max(50).optional(),
});

export type ImportQuestion = z.infer<typeof importQuestion>;
export type SiteImport = z.infer<typeof siteImport>;
export type ImportAnswer = z.infer<typeof importAnswer>;
export type ImportResult = z.infer<typeof importResult>;
