import { closeDirectory, compileHtaccess, type HtaccessRules, MAX_HTACCESS_BYTES } from '#libs/sites';
import type { CpuBudget } from './cpu-budget.js';
import { signatureOf, type SiteFiles } from './site-files.js';

/** What is known about the `.htaccess` of one directory. The object is replaced when the text changes. */
export interface KnownFile {
  readonly path: string;
  /** Undefined if there is no such file, and null if it cannot be read. */
  readonly text: string | null | undefined;
  signature: string;
  /** When this signature was first seen. Null once the text has been read again after `SETTLE_MS`. */
  seenAtMs: number | null;
  /** By the directory in the URL and the method. */
  readonly rules: Map<string, HtaccessRules>;
}

/** File times are coarse, so a second write within this time may leave the signature as it is. */
const SETTLE_MS = 1100;
const COMPILE_MS = 1000;
const METHODS = new Set(
  'GET POST PUT DELETE OPTIONS PATCH PROPFIND PROPPATCH MKCOL COPY MOVE LOCK UNLOCK REPORT'.split(' '),
);

/** Keeps the `.htaccess` files of one site, and compares each with the store whenever it is used. */
export class HtaccessCache {
  /** An estimate of the memory in use. */
  bytes = 0;
  private readonly known = new Map<string, KnownFile>();

  constructor(
    private readonly files: SiteFiles,
    private readonly budget: CpuBudget,
    /** Called when a file that was known has appeared, changed or gone. */
    private readonly onChange: () => void,
  ) {}

  has(path: string): boolean {
    return this.known.get(path)?.text !== undefined;
  }

  load(path: string): KnownFile {
    const stats = this.files.stat(path);
    const signature = typeof stats === 'object' ? signatureOf(stats) : (stats ?? '');
    const former = this.known.get(path);
    const isSame = former?.signature === signature;
    if (isSame && former.seenAtMs === null) return former;
    const nowMs = performance.now();
    const text = stats === undefined ? undefined : this.files.read(path, MAX_HTACCESS_BYTES + 1);
    // The file has been removed since the first check, as some editors do before they rename the new one.
    if (text === null && this.files.stat(path) === undefined) return this.load(path);
    const firstSeenMs = isSame ? (former.seenAtMs ?? nowMs) : nowMs;
    const state = { signature, seenAtMs: text === undefined || nowMs - firstSeenMs > SETTLE_MS ? null : firstSeenMs };
    if (former !== undefined && former.text === text) return Object.assign(former, state);
    const file = { path, text, rules: new Map(), ...state };
    this.known.set(path, file);
    this.bytes += 300 + path.length + (text?.length ?? 0);
    if (former !== undefined) this.onChange();
    return file;
  }

  /** Returns null for a file that does not exist. */
  rulesOf({ text, rules }: KnownFile, directory: string, requested: string): HtaccessRules | null {
    if (text === undefined) return null;
    const method = requested === 'HEAD' ? 'GET' : METHODS.has(requested) ? requested : 'OTHER';
    const key = `${method} ${directory}`;
    const known = rules.get(key);
    if (known !== undefined) return known;
    const close = (reason: string): HtaccessRules => closeDirectory(directory, { line: 1, text: '', reason });
    const compiled =
      text === null
        ? close('The file cannot be read.')
        : (this.budget.run(COMPILE_MS, () => ({ ...compileHtaccess({ directory, text }, method), notes: [] })) ??
          close('Reading the file needs too much CPU time.'));
    rules.set(key, compiled);
    this.bytes += 1000 + 20 * (text?.length ?? 0);
    return compiled;
  }

  clear(): void {
    this.known.clear();
    this.bytes = 0;
  }
}
