import type { HtaccessNote } from '#libs/contracts';
import { evaluateAccess, isAccessDirective, listSelectiveLines } from './access.js';
import { parseDirectives, type Directive } from './directives.js';
import { noteOn, noteOnFault } from './notes.js';
import { literal, MAX_PATTERN_LENGTH, translatePattern, wildcardsToPattern } from './pattern.js';
import { readRewrites } from './rewrites.js';

/** An `.htaccess`. Each character of its directory and its text stands for one byte. */
export interface HtaccessFile {
  /** The directory as a URL path that ends with a slash, such as `/` or `/data/`. */
  readonly directory: string;
  readonly text: string;
}

export interface PathRule {
  /** A regular expression for nginx, of printable ASCII without quotes. */
  readonly pattern: string;
  readonly isClosed: boolean;
}

/** Apache decides these three questions separately. In each list the first matching rule counts. */
export interface AccessRules {
  /** From `Order`, `Allow` and `Deny`, for the path of a file. */
  readonly byHost: readonly PathRule[];
  /** From `Require`, for the path of a file. */
  readonly byRequire: readonly PathRule[];
  /** From rewrite rules and handlers, for the whole path of a request. */
  readonly byPath: readonly PathRule[];
}

/** These two bound the time that one site's rules can cost nginx for each request. */
const MAX_PATTERNS = 100;
const MAX_DIRECTORIES = 1000;
/** Bounds one site's share of the configuration, which the agent renders and stores. */
const MAX_CHARACTERS = 256 * 1024;
/** Lines that have no effect of their own, or ask for what nginx does anyway. */
const HARMLESS =
  /^(Rewrite(Engine|Base|Cond|Rule)\b|Auth\w+ |Options( +(None|-\w+|\+?FollowSymLinks|\+?SymLinksIfOwnerMatch))+$|DirectoryIndex( +index\.(php|html?))+$)/i;
export const WITHOUT_PHP = /^(php_(flag|value) +engine +(off|0|false)\b|SetHandler +(none|default-handler|Drupal_))/i;

const ANY_PHP_FILE = String.raw`.*\x2ephp(?:/|\z)`;

export const NO_RULES: AccessRules = { byHost: [], byRequire: [], byPath: [] };

/** Finds what a site's `.htaccess` files deny, and which of their lines have no effect without Apache. */
export function translateHtaccess(files: readonly HtaccessFile[]): { rules: AccessRules; notes: HtaccessNote[] } {
  const translation = new Translation();
  const depthOf = ({ directory }: HtaccessFile): number => directory.split('/').length;
  const sorted = files.toSorted(
    (one, other) => depthOf(one) - depthOf(other) || (one.directory < other.directory ? -1 : 1),
  );
  for (const file of sorted) translation.addFile(file);
  return { rules: translation.finish(), notes: translation.notes };
}

/** Keeps the rules that turn PHP off in a directory. Apache ignores `php_flag engine off`, so nginx enforces it. */
export const selectRulesBesideApache = ({ byPath }: AccessRules): AccessRules => ({
  byHost: [],
  byRequire: [],
  byPath: byPath
    .filter(({ pattern, isClosed }) => isClosed && pattern.endsWith(ANY_PHP_FILE))
    // nginx cannot see whether Apache answers for a directory with its index.php.
    .map(({ pattern }) => ({
      pattern: pattern.replace(ANY_PHP_FILE, String.raw`(?:${ANY_PHP_FILE}|(?:.*/)?\z)`),
      isClosed: true,
    })),
});

/** Collects rules in the order in which Apache merges them, in which a later rule overrides an earlier one. */
class Translation {
  readonly notes: HtaccessNote[] = [];
  private readonly ofDirectories = { byHost: [] as PathRule[], byRequire: [] as PathRule[] };
  private readonly ofFiles = { byHost: [] as PathRule[], byRequire: [] as PathRule[] };
  private readonly rewrites: PathRule[] = [];
  private readonly unconditional = new Set<string>();
  private readonly left = { patterns: MAX_PATTERNS, directories: MAX_DIRECTORIES, characters: MAX_CHARACTERS };
  private directory = '/';
  /** Matches the directory of the current file. */
  private base = '/';

  addFile({ directory, text }: HtaccessFile): void {
    this.directory = directory;
    this.base = literal(directory);
    const { directives, fault } = parseDirectives(text);
    const everything = `^${this.base.slice(0, -1)}(?:/|\\z)`;
    if (fault !== null) {
      // The file may deny anything. If no rule is left for its directory, the whole site has to be closed.
      this.unconditional.add(this.reserve(everything, 'directories') ? everything : '^/');
      this.notes.push(noteOnFault(directory, fault));
      return;
    }
    const first = this.notes.length;
    this.addSection(directives, everything, 'directories');
    this.addRewrites(directives);
    for (const note of this.notes.splice(first).sort((one, other) => one.line - other.line)) this.notes.push(note);
  }

  finish(): AccessRules {
    const { ofDirectories, ofFiles } = this;
    return {
      byHost: inOrderOfPriority([...ofDirectories.byHost, ...ofFiles.byHost]),
      byRequire: inOrderOfPriority([...ofDirectories.byRequire, ...ofFiles.byRequire]),
      byPath: inOrderOfPriority([
        ...this.rewrites,
        ...[...this.unconditional].map((pattern) => ({ pattern, isClosed: true })),
      ]),
    };
  }

  private addSection(directives: readonly Directive[], pattern: string | null, kind: 'directories' | 'patterns'): void {
    const access = evaluateAccess(directives);
    const lists = kind === 'directories' ? this.ofDirectories : this.ofFiles;
    if (access.byHost !== null || access.byRequire !== null) {
      if (this.reserve(pattern, kind)) {
        for (const list of ['byHost', 'byRequire'] as const)
          if (access[list] !== null) lists[list].push({ pattern, isClosed: !access[list] });
        const isClosed = access.byHost === false || access.byRequire === false;
        for (const line of listSelectiveLines(directives)) this.note(line, isClosed ? 'closed' : 'exposed');
      } else for (const line of directives.filter(isAccessDirective)) this.note(line, 'exposed');
    }
    for (const directive of directives) if (!isAccessDirective(directive)) this.addOther(directive);
  }

  private addOther(directive: Directive): void {
    const { name, args, text, children } = directive;
    const { base } = this;
    if (name === '<files' || name === '<filesmatch') {
      const source = args.at(-1) ?? '';
      const isWildcard = name === '<files' && args[0] !== '~';
      const pattern = translatePattern(isWildcard ? wildcardsToPattern(source) : source, '(?<=/)');
      this.addSection(children, pattern === null ? null : `^${base}(?:.*/)?(?=[^/]*\\z)[^/]*?${pattern}`, 'patterns');
    } else if (WITHOUT_PHP.test(text) && this.directory !== '/') {
      this.close(directive, `^${base}${ANY_PHP_FILE}`, 'directories');
    } else if (name === 'redirectmatch' && /^(4\d\d|gone)$/i.test(args[0] ?? '')) {
      const pattern = translatePattern(args[1] ?? '', '^');
      this.close(directive, pattern === null ? null : `^(?=${base}).*?${pattern}`, 'patterns');
    } else if (name === 'redirect' && /^(4\d\d|gone)$/i.test(args[0] ?? '')) {
      this.close(directive, `^(?=${base})${literal((args[1] ?? '').replace(/\/$/, ''))}(?:/|\\z)`, 'directories');
    } else if (!HARMLESS.test(text)) {
      this.note(directive, children.some(isAccessDirective) ? 'exposed' : 'ignored');
    }
  }

  private addRewrites(directives: readonly Directive[]): void {
    const rewrites = readRewrites(directives, this.directory);
    const lastForbidding = rewrites.findLastIndex(({ effect, pattern }) => effect === 'forbids' && pattern !== null);
    const isNeeded = (index: number): boolean => index <= lastForbidding || this.rewrites.length > 0;
    const rules: PathRule[] = [];
    for (const [index, { directive, effect, pattern, isBuiltIn }] of rewrites.entries()) {
      const isRule = effect !== 'other' && isNeeded(index);
      if (isRule && this.reserve(pattern, 'patterns')) rules.push({ pattern, isClosed: effect === 'forbids' });
      else if (!isBuiltIn) this.note(directive, effect === 'forbids' ? 'exposed' : 'ignored');
    }
    // Within one file, the first matching rule counts.
    this.rewrites.push(...rules.reverse());
  }

  private close(directive: Directive, pattern: string | null, kind: 'directories' | 'patterns'): void {
    if (pattern !== null && pattern.length <= MAX_PATTERN_LENGTH && this.unconditional.has(pattern)) return;
    if (this.reserve(pattern, kind)) this.unconditional.add(pattern);
    else this.note(directive, 'exposed');
  }

  private reserve(pattern: string | null, kind: 'directories' | 'patterns'): pattern is string {
    if (pattern === null || this.left[kind] === 0) return false;
    if (pattern.length > Math.min(MAX_PATTERN_LENGTH, this.left.characters)) return false;
    this.left.characters -= pattern.length;
    this.left[kind] -= 1;
    return true;
  }

  private note(directive: Directive, effect: HtaccessNote['effect']): void {
    this.notes.push(noteOn(this.directory, directive, effect));
  }
}

/** Rules after the last one that closes something change nothing, because a path is open by default. */
function inOrderOfPriority(merged: readonly PathRule[]): PathRule[] {
  const rules = merged.toReversed();
  return rules.slice(0, rules.findLastIndex(({ isClosed }) => isClosed) + 1);
}
