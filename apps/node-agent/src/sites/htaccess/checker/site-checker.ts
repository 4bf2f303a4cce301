import type { HtaccessNote } from '#libs/contracts';
import {
  type CheckedRequest,
  decideAccess,
  type Decision,
  isApplicationFile,
  listIndexFiles,
  PAGE_CACHE,
  parseSiteTraits,
} from '#libs/sites';
import { CpuBudget } from './cpu-budget.js';
import { HtaccessCache, type KnownFile } from './htaccess-cache.js';
import { type Asked, isPersonal, readAsStranger, readKind, readVariable, variesInCache } from './request-variables.js';
import { ShortTagCheck } from './short-tags.js';
import { signatureOf, type SiteFiles } from './site-files.js';
import { findTarget, MAX_DEPTH, type Target } from './target.js';
import { TextCharsets } from './text-charsets.js';

export interface Verdict {
  readonly isClosed: boolean;
  /** Whether a stranger would be refused. */
  readonly isPersonal?: boolean;
  /** Whether some of the visitors who would get the same page from the page cache might be refused. */
  readonly needsHitChecks?: boolean;
  /** Whether there was no such file. The verdict does not hold for a file that appears afterwards. */
  readonly isMissing?: boolean;
  readonly isUtf8?: boolean;
  /** The one static file that Apache may send, because `www-data` can read it. */
  readonly readable?: string | undefined;
}

/** A decision, which holds while the same files are on the path and the same variables have the same values. */
interface Remembered extends Decision {
  readonly isPersonal: boolean;
  readonly needsHitChecks?: boolean;
  readonly chain: readonly KnownFile[];
  readonly values: readonly (readonly [name: string, value: string])[];
}

const DECIDE_MS = 100;
/** How long the NFS client trusts what it knows about a file (`actimeo=1`). */
const NFS_CACHE_MS = 1000;
const MAX_WATCHED = 50;
const MAX_REMEMBERED_BYTES = 4 * 2 ** 20;
const MAX_FILE_CACHE_BYTES = 48 * 2 ** 20;

const TOO_COSTLY = 'Matching its patterns needs too much CPU time. Simplify them, or turn Apache on.';

const UNREADABLE =
  'or its directory has a mode that keeps the web server out, so visitors get 403. Set the permissions of the pages to 644, and of their directories to 755.';

const describeNote = ({ file, line, explanation = '' }: HtaccessNote): string =>
  `${file.slice(-70)}:${line} closes more than it names. ${explanation}`;

/** Decides the requests of one site by the files that are on their paths at that moment. */
export class SiteChecker {
  /** Why a request was last refused although Apache might have answered it, and the files that have caused this. */
  private doubt: { readonly text: string; readonly signatures: ReadonlyMap<string, string> } | null = null;
  private readonly budget = new CpuBudget();
  private readonly htaccess: HtaccessCache;
  private readonly decisions = new Map<string, Remembered>();
  /** When each file was last revalidated, by its signature. */
  private readonly revalidatedAtMs = new Map<string, number>();
  private readonly shortTags: ShortTagCheck;
  private readonly charsets: TextCharsets;
  private rememberedBytes = 0;
  /** Until when the page cache may have a page that depends on each `.htaccess`. */
  private readonly watchedUntilMs = new Map<string, number>();
  /** The site's settings at its last request. A warning holds only for these. */
  private settings = { traits: '', documentRoot: '', ...parseSiteTraits('') };

  constructor(
    private readonly files: SiteFiles,
    purgePageCache: () => void,
  ) {
    this.htaccess = new HtaccessCache(files, this.budget, () => {
      if (this.settings.usesPageCache) purgePageCache();
    });
    this.shortTags = new ShortTagCheck(files, this.budget);
    this.charsets = new TextCharsets(files);
  }

  /** An estimate of the memory in use. */
  get bytes(): number {
    return this.htaccess.bytes + this.requestBytes;
  }

  private get requestBytes(): number {
    return this.shortTags.bytes + this.charsets.bytes + this.rememberedBytes;
  }

  get warning(): { readonly text: string; readonly usesApache: boolean } | null {
    return this.doubt && { text: this.doubt.text, usesApache: this.settings.usesApache };
  }

  /** Returns null if the site's directory is missing. */
  async check(asked: Asked): Promise<Verdict | null> {
    const { apacheFile, traits, documentRoot, path } = asked.question;
    if (apacheFile !== '') {
      const file = Buffer.from(apacheFile, 'base64').toString('latin1');
      return { isClosed: !this.files.isReadableByNginx(file), readable: file };
    }
    if (traits !== this.settings.traits || documentRoot !== this.settings.documentRoot) {
      this.settings = { traits, documentRoot, ...parseSiteTraits(traits) };
      this.doubt = null;
    }
    const target = findTarget(this.files, `${this.files.home}/html${documentRoot}`, path);
    // nginx may still have a former mount of the store, and so see files whose denials are not visible here.
    if (target.kind === 'missing' && this.files.stat(this.files.home) === undefined) return null;
    if (target.directories.length > MAX_DEPTH) return { isClosed: true };
    if (typeof target.stats === 'object' && this.files.isRemote)
      await this.revalidate(target, signatureOf(target.stats));
    while (this.budget.isSpent) await this.budget.waitForCredit();
    if (this.requestBytes > MAX_REMEMBERED_BYTES) this.forgetRequests();
    if (this.htaccess.bytes > MAX_FILE_CACHE_BYTES) this.forget();
    return this.decide(asked, target);
  }

  /** Notices changes that no request would: those that concern cached pages, and the end of a warning's cause. */
  async checkForChanges(): Promise<void> {
    const paths = [...this.watchedUntilMs.keys(), ...(this.doubt?.signatures.keys() ?? [])];
    if (paths.length === 0) return;
    await this.files.prefetch(paths);
    this.compareWatchedFiles();
  }

  private compareWatchedFiles(): void {
    for (const [path, untilMs] of this.watchedUntilMs) {
      if (untilMs < performance.now()) this.watchedUntilMs.delete(path);
      else this.htaccess.load(path);
    }
    for (const [path, signature] of this.doubt?.signatures ?? [])
      if (this.readSignature(path) !== signature) this.doubt = null;
  }

  /** Frees the memory. The watched files are read again, so that their next change is noticed. */
  forget(): void {
    this.compareWatchedFiles();
    this.forgetRequests();
    this.htaccess.clear();
    this.compareWatchedFiles();
  }

  private forgetRequests(): void {
    for (const memory of [this.decisions, this.revalidatedAtMs, this.shortTags, this.charsets]) memory.clear();
    this.rememberedBytes = 0;
  }

  /** Another node may have written a denial just before this file, while the NFS client still knows of none. */
  private async revalidate({ root, directories }: Target, signature: string): Promise<void> {
    const startMs = performance.now();
    const lastMs = this.revalidatedAtMs.get(signature);
    if (lastMs !== undefined && startMs - lastMs < NFS_CACHE_MS) return;
    const paths = directories.map((directory) => root + directory);
    // Opening an `.htaccess` costs two NFS operations, so do it only for a new or changed target. A target that was
    // checked before is older than any edit that has been made since.
    const known =
      lastMs === undefined ? paths.map((path) => `${path}.htaccess`).filter((path) => this.htaccess.has(path)) : [];
    await this.files.revalidate([...paths, ...known]);
    this.revalidatedAtMs.set(signature, startMs);
    this.rememberedBytes += 150;
  }

  private decide(asked: Asked, target: Target): Verdict {
    const { traits, hasPrivateName } = asked.question;
    const { root, file, kind, directories } = target;
    const { usesApache, usesPageCache, shortTagsFromPhp } = parseSiteTraits(traits);
    const chain = directories.map((directory) => this.htaccess.load(`${root}${directory}.htaccess`));
    const decision = this.applyFiles(asked, target, chain);
    if (decision.doubt !== undefined)
      this.warn(
        describeNote(decision.doubt),
        chain.map(({ path }) => path),
      );
    if (decision.isClosed) return decision;
    // Apache tests the name of the file that it comes to. nginx sends a file of such a site only when a script asks for that.
    const isSentByNginx = !usesApache || asked.question.formerAnswer !== '';
    if (hasPrivateName !== '' && kind === 'file' && isSentByNginx && decision.isPublished !== true)
      return { isClosed: true };
    if (shortTagsFromPhp !== undefined && this.wouldShowCode(target, shortTagsFromPhp)) return { isClosed: true };
    if (file === '/') this.checkStartPage(root, usesApache);
    const isStatic = kind === 'file' && !file.endsWith('.php');
    if (usesPageCache && !isStatic) this.watch(chain);
    const isReadable = usesApache && isStatic && this.files.isReadableByNginx(root + file);
    const needsHitChecks = decision.needsHitChecks === true && !decision.isPersonal;
    return {
      isClosed: false,
      isPersonal: decision.isPersonal,
      needsHitChecks,
      isMissing: target.stats === undefined,
      isUtf8: this.charsets.needsUtf8(target),
      readable: isReadable ? root + file : undefined,
    };
  }

  private applyFiles(
    asked: Asked,
    target: Target,
    chain: readonly KnownFile[],
  ): Decision & Pick<Remembered, 'isPersonal' | 'needsHitChecks'> {
    const { method, traits, scriptStatus } = asked.question;
    const { root, path, file, kind, directories } = target;
    const hasApplication = (directory: string): boolean =>
      isApplicationFile(file, directory, false) &&
      readKind(this.files.stat(`${root}${directory}passenger_wsgi.py`)) === 'file';
    if (directories.some(hasApplication)) return { isClosed: true, isPersonal: false };
    const rules = chain.flatMap((one, depth) => this.htaccess.rulesOf(one, directories[depth] ?? '/', method) ?? []);
    if (rules.every(({ sections, application, fault }) => sections.length === 0 && (application ?? fault) === null))
      return { isClosed: false, isPersonal: false };
    const { usesApache, usesPageCache } = parseSiteTraits(traits);
    // Denials are for visitors. As with Apache, they do not keep a script from having a file of its site sent.
    const skipsDenials = usesApache || scriptStatus !== '';
    const key = `${method} ${traits} ${skipsDenials} ${kind} ${file.length} ${path}`;
    const read = (name: string): string => readVariable(name, asked, this.files, root);
    const known = this.decisions.get(key);
    const isSameChain = known?.chain.length === chain.length && known.chain.every((one, depth) => one === chain[depth]);
    if (isSameChain && known.values.every(([name, value]) => read(name) === value)) return known;

    const values = new Map<string, string>();
    const readOnce = (name: string): string => values.get(name) ?? values.set(name, read(name)).get(name) ?? '';
    const decideFor = (reader: CheckedRequest['read']): Decision =>
      decideAccess(rules, { path, file, kind, read: reader }, skipsDenials);
    const decision = this.budget.run(DECIDE_MS, () => {
      const own = decideFor(readOnce);
      const mayDiffer = !own.isClosed && usesPageCache && [...values.keys()].some(isPersonal);
      const asStranger = (name: string): string => (isPersonal(name) ? readAsStranger(name) : readOnce(name));
      const needsHitChecks = mayDiffer && [...values.keys()].some(variesInCache);
      return { ...own, needsHitChecks, isPersonal: mayDiffer && decideFor(asStranger).isClosed };
    });
    if (decision === null) {
      const nearest = `${rules.at(-1)?.directory.slice(1) ?? ''}.htaccess`;
      return {
        isClosed: true,
        isPersonal: false,
        doubt: { file: nearest, line: 1, text: '', effect: 'closed', explanation: TOO_COSTLY },
      };
    }
    this.decisions.set(key, { ...decision, chain, values: [...values] });
    // A part of a string keeps the whole request in memory.
    if (known === undefined) this.rememberedBytes += 1000 + 2 * (key.length + asked.head.length);
    return decision;
  }

  private wouldShowCode(target: Target, phpVersion: string): boolean {
    const finding = this.shortTags.findShownCode(target, phpVersion);
    if (finding !== null) this.warn(finding.warning, finding.causes);
    return finding !== null;
  }

  /** Uploads by SFTP, rsync or git can bring any mode, and nginx's own 403 does not say why. */
  private checkStartPage(root: string, usesApache: boolean): void {
    const names = listIndexFiles(undefined, true).filter((name) => this.files.stat(`${root}/${name}`) !== undefined);
    const isServed = (name: string): boolean =>
      (usesApache && name.endsWith('.php')) || this.files.isReadableByNginx(`${root}/${name}`);
    if (names[0] !== undefined && !names.some(isServed))
      this.warn(`${names[0]} ${UNREADABLE}`, [root, ...names.map((name) => `${root}/${name}`)]);
  }

  private watch(chain: readonly KnownFile[]): void {
    const untilMs = performance.now() + PAGE_CACHE.pageSeconds * 1000;
    for (const { path } of chain)
      if (this.watchedUntilMs.has(path) || this.watchedUntilMs.size < MAX_WATCHED)
        this.watchedUntilMs.set(path, untilMs);
  }

  private warn(text: string, causes: readonly string[]): void {
    if (this.doubt?.text === text) return;
    this.doubt = { text, signatures: new Map(causes.map((path) => [path, this.readSignature(path)])) };
  }

  private readSignature(path: string): string {
    const stats = this.files.stat(path);
    return typeof stats === 'object' ? signatureOf(stats) : '';
  }
}
