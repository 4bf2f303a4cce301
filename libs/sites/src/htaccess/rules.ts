import type { HtaccessNote } from '#libs/contracts';
import { evaluateAccess, isAccessDirective, listSelectiveLines } from './access.js';
import { parseDirectives, type Directive } from './directives.js';
import { explainDiversion, findDiversion } from './diversion.js';
import {
  ABOUT_HANDLERS,
  type HandlerLine,
  listClosingHandlers,
  matchHandledFiles,
  namesOnlyPhp,
  readHandlerLine,
} from './handlers.js';
import { noteOn, noteOnFault, noteOnPassengerEntry, noteOnShortTags } from './notes.js';
import { ABOUT_PASSENGER, findPassengerLine, matchApplicationFiles } from './passenger.js';
import { literal, MAX_PATTERN_LENGTH, translatePattern, wildcardsToPattern } from './pattern.js';
import { readRewrites, type Rewrite } from './rewrites.js';

/** An `.htaccess`. Each character of its directory and its text stands for one byte. */
export interface HtaccessFile {
  /** The directory as a URL path that ends with a slash, such as `/` or `/data/`. */
  readonly directory: string;
  readonly text: string;
  /** If true, this is no `.htaccess`, but the `passenger_wsgi.py` that marks the directory of a Python application. */
  readonly isPassengerEntry?: boolean;
}

export interface PathRule {
  /** A regular expression for nginx, of printable ASCII without quotes. */
  readonly pattern: string;
  readonly isClosed: boolean;
}

/** A path is refused if any list closes it. In each list the first matching rule counts. */
export interface AccessRules {
  /** From `Order`, `Allow` and `Deny`, for the path of a file. */
  readonly byHost: readonly PathRule[];
  /** From `Require`, for the path of a file. */
  readonly byRequire: readonly PathRule[];
  /** From rewrite rules and handlers, for the whole path of a request. */
  readonly byPath: readonly PathRule[];
  /** The source code and data of applications for Passenger. */
  readonly ofApplications: readonly PathRule[];
  /** Scripts that cannot run. This list and the next one close only files that exist. */
  readonly byHandler: readonly PathRule[];
  /** The files that a rewrite into a subdirectory hides. */
  readonly byDiversion: readonly PathRule[];
  /** The exceptions from `PRIVATE_FILE`. */
  readonly published: readonly PathRule[];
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

/** Set with `SetEnv`, this variable publishes files although their names match `PRIVATE_FILE`. */
export const PUBLIC_VARIABLE = 'DIRECTORATE_PUBLIC';

const ANY_PHP_FILE = String.raw`.*\x2ephp(?:/|\z)`;

export const NO_RULES: AccessRules = {
  byHost: [],
  byRequire: [],
  byPath: [],
  ofApplications: [],
  byHandler: [],
  byDiversion: [],
  published: [],
};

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

/** Keeps the rules that Apache does not enforce itself, because it ignores `php_flag engine off` and Passenger's lines. */
export const selectRulesBesideApache = ({ byPath, ofApplications, published }: AccessRules): AccessRules => ({
  ...NO_RULES,
  ofApplications,
  published,
  byPath: byPath
    .filter(({ pattern, isClosed }) => isClosed && pattern.endsWith(ANY_PHP_FILE))
    // nginx cannot see whether Apache answers for a directory with its index.php.
    .map(({ pattern }) => ({
      pattern: pattern.replace(ANY_PHP_FILE, String.raw`(?:${ANY_PHP_FILE}|(?:.*/)?\z)`),
      isClosed: true,
    })),
});

/** The directory of a file, or a `<Files>` section in it. */
interface Section {
  readonly pattern: string | null;
  readonly kind: 'directories' | 'patterns';
  readonly namesOnlyPhp?: boolean;
}

/** Collects rules in the order in which Apache merges them, in which a later rule overrides an earlier one. */
class Translation {
  readonly notes: HtaccessNote[] = [];
  private readonly ofDirectories = { byHost: [] as PathRule[], byRequire: [] as PathRule[] };
  private readonly ofFiles = { byHost: [] as PathRule[], byRequire: [] as PathRule[] };
  private readonly rewrites: PathRule[] = [];
  private readonly unconditional = new Set<string>();
  private readonly ofApplications: PathRule[] = [];
  /** Apache lets the handler of a section override that of an extension. */
  private readonly handlers = { ofExtensions: [] as PathRule[], ofSections: [] as PathRule[] };
  /** The lines that have made extensions scripts. */
  private readonly scriptLines: { directory: string; setting: string; extensions: ReadonlySet<string> }[] = [];
  private readonly byDiversion: PathRule[] = [];
  private readonly published: PathRule[] = [];
  private readonly left = { patterns: MAX_PATTERNS, directories: MAX_DIRECTORIES, characters: MAX_CHARACTERS };
  private directory = '/';
  /** Matches the directory of the current file. */
  private base = '/';
  private closingHandlers: ReadonlySet<Directive> = new Set();

  addFile({ directory, text, isPassengerEntry = false }: HtaccessFile): void {
    this.directory = directory;
    this.base = literal(directory);
    if (isPassengerEntry) {
      const isClosed = this.add(this.ofApplications, matchApplicationFiles(this.base, false), true);
      this.notes.push(noteOnPassengerEntry(directory, isClosed ? 'closed' : 'exposed'));
      return;
    }
    const { directives, fault } = parseDirectives(text);
    const everything = `^${this.base.slice(0, -1)}(?:/|\\z)`;
    if (fault !== null) {
      // The file may deny anything. If no rule is left for its directory, the whole site has to be closed.
      this.unconditional.add(this.reserve(everything, 'directories') ? everything : '^/');
      this.notes.push(noteOnFault(directory, fault));
      return;
    }
    const first = this.notes.length;
    const application = findPassengerLine(directives);
    if (application !== null)
      this.withhold(
        this.ofApplications,
        application.line,
        matchApplicationFiles(this.base, application.isNode),
        ABOUT_PASSENGER,
      );
    const others = directives.filter((directive) => directive !== application?.line);
    this.closingHandlers = listClosingHandlers(others);
    this.addHandlerExceptions(others, everything);
    this.addSection(others, { pattern: everything, kind: 'directories' });
    const rewrites = readRewrites(directives, directory);
    const diverting = this.addDiversion(directives, rewrites);
    this.addRewrites(rewrites.filter(({ directive }) => directive !== diverting));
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
      ofApplications: this.ofApplications,
      byHandler: inOrderOfPriority([...this.handlers.ofExtensions, ...this.handlers.ofSections]),
      byDiversion: inOrderOfPriority(this.byDiversion),
      published: this.published,
    };
  }

  private addSection(directives: readonly Directive[], section: Section): void {
    const { pattern, kind } = section;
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
    for (const directive of directives) if (!isAccessDirective(directive)) this.addOther(directive, section);
  }

  private addOther(directive: Directive, section: Section): void {
    const { name, args, text, children } = directive;
    const { base } = this;
    const handler = readHandlerLine(directive);
    if (name === '<files' || name === '<filesmatch') {
      const source = args.at(-1) ?? '';
      const isWildcard = name === '<files' && args[0] !== '~';
      const pattern = translatePattern(isWildcard ? wildcardsToPattern(source) : source, '(?<=/)');
      const files = pattern === null ? null : `^${base}(?:.*/)?(?=[^/]*\\z)[^/]*?${pattern}`;
      this.addSection(children, { pattern: files, kind: 'patterns', namesOnlyPhp: namesOnlyPhp(directive) });
    } else if (handler?.isScript === true) {
      this.addScripts(directive, handler, section);
    } else if (name === 'setenv' && args[0] === PUBLIC_VARIABLE && (args[1] ?? '') !== '') {
      if (!this.add(this.published, section.pattern, false)) this.note(directive, 'ignored');
    } else if (WITHOUT_PHP.test(text) && this.directory !== '/') {
      this.close(directive, `^${base}${ANY_PHP_FILE}`, 'directories');
    } else if (name === 'redirectmatch' && /^(4\d\d|gone)$/i.test(args[0] ?? '')) {
      const pattern = translatePattern(args[1] ?? '', '^');
      this.close(directive, pattern === null ? null : `^(?=${base}).*?${pattern}`, 'patterns');
    } else if (name === 'redirect' && /^(4\d\d|gone)$/i.test(args[0] ?? '')) {
      this.close(directive, `^(?=${base})${literal((args[1] ?? '').replace(/\/$/, ''))}(?:/|\\z)`, 'directories');
    } else if (!HARMLESS.test(text)) {
      const effect = children.some(isAccessDirective) ? 'exposed' : 'ignored';
      this.notes.push(noteOnShortTags(this.directory, directive) ?? noteOn(this.directory, directive, effect));
      // The condition of a section such as `<If>` may be met.
      for (const child of children) if (readHandlerLine(child)?.isScript === true) this.addOther(child, section);
    }
  }

  private addScripts(directive: Directive, handler: HandlerLine, section: Section): void {
    const { extensions, setting } = handler;
    const rules = extensions === null ? this.handlers.ofSections : this.handlers.ofExtensions;
    const pattern = section.pattern === null ? null : matchHandledFiles(handler, section.pattern);
    if (this.scriptLines.length < MAX_PATTERNS)
      this.scriptLines.push({ directory: this.directory, setting, extensions: new Set(extensions) });
    if (this.closingHandlers.has(directive)) {
      if (!this.add(rules, pattern, true)) this.note(directive, 'exposed');
    } else if (section.namesOnlyPhp === true) {
      this.add(rules, pattern, true);
      this.note(directive, 'ignored');
    } else this.withhold(rules, directive, pattern, ABOUT_HANDLERS);
  }

  /** Serves the extensions again that a file above has made scripts, and this one makes ordinary files. */
  private addHandlerExceptions(directives: readonly Directive[], section: string): void {
    const above = this.scriptLines.filter(({ directory }) => this.directory.startsWith(directory));
    for (const handler of directives.map(readHandlerLine)) {
      if (handler === null || handler.isScript) continue;
      const extensions = (handler.extensions ?? []).filter((extension) => {
        const causes = above.filter((line) => line.extensions.has(extension));
        return causes.length > 0 && causes.every(({ setting }) => setting === handler.setting);
      });
      if (extensions.length > 0)
        this.add(this.handlers.ofExtensions, matchHandledFiles({ ...handler, extensions }, section), false);
    }
  }

  /** Returns the rule that sends the directory's requests into a subdirectory, if there is one. */
  private addDiversion(directives: readonly Directive[], rewrites: readonly Rewrite[]): Directive | null {
    const engine = directives.findLast(({ name }) => name === 'rewriteengine');
    // The rewrite rules of a directory replace those above it.
    if (this.byDiversion.length > 0 && (engine !== undefined || rewrites.length > 0))
      this.add(this.byDiversion, `^${this.base}`, false, 'directories');
    const diversion = engine?.args[0]?.toLowerCase() === 'off' ? null : findDiversion(rewrites, this.directory);
    if (diversion === null) return null;
    this.withhold(
      this.byDiversion,
      diversion.directive,
      diversion.pattern,
      explainDiversion(diversion, this.directory),
    );
    return diversion.directive;
  }

  private addRewrites(rewrites: readonly Rewrite[]): void {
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

  private withhold(rules: PathRule[], directive: Directive, pattern: string | null, explanation: string): void {
    const isClosed = this.add(rules, pattern, true);
    const why = isClosed
      ? explanation
      : 'The files that this line protects can be downloaded. Move them out of the document root.';
    this.notes.push(noteOn(this.directory, directive, isClosed ? 'closed' : 'exposed', why));
  }

  private add(
    rules: PathRule[],
    pattern: string | null,
    isClosed: boolean,
    kind: Section['kind'] = 'patterns',
  ): boolean {
    if (!this.reserve(pattern, kind)) return false;
    rules.push({ pattern, isClosed });
    return true;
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
