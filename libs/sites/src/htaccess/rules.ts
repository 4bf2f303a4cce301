import type { HtaccessNote } from '#libs/contracts';
import {
  type Access,
  ANYBODY,
  compileAccess,
  isAccessDirective,
  listAdmittingLines,
  listUnenforcedBlocks,
} from './access.js';
import { type Directive, type FileFault, parseDirectives } from './directives.js';
import { explainDiversion } from './diversion.js';
import { compileEnvSetting, type EnvSetting } from './environment.js';
import { compileExpression } from './expression.js';
import { ABOUT_HANDLERS, type HandlerLine, listClosingHandlers, namesOnlyPhp, readHandlerLine } from './handlers.js';
import { noteOn, noteOnFault, noteOnPassengerEntry, noteOnShortTags } from './notes.js';
import { ABOUT_PASSENGER, findPassengerLine } from './passenger.js';
import { compilePattern, wildcardsToPattern } from './pattern.js';
import { every, not, type Test } from './request.js';
import { readRewrites, type Rewrite } from './rewrites.js';

/** An `.htaccess`. Each character of its directory and its text stands for one byte. */
export interface HtaccessFile {
  /** The directory as a URL path that ends with a slash, such as `/` or `/data/`. */
  readonly directory: string;
  readonly text: string;
  /** If true, this is no `.htaccess`, but the `passenger_wsgi.py` that marks the directory of a Python application. */
  readonly isPassengerEntry?: boolean;
}

/** The top level of a file, or a section such as `<Files>` or `<If>` in it. */
export interface Section {
  /** Apache merges the sections of all files in this order, and a later one overrides an earlier one. */
  readonly level: 'directory' | 'files' | 'if';
  readonly applies: Test;
  readonly access: Access;
  /** The `Redirect` lines with an error status. */
  readonly refusals: readonly { readonly test: Test; readonly doubt: HtaccessNote | undefined }[];
  /** The rewrite rules up to the last one that can refuse a request. Without such a rule, up to the last that stops. */
  readonly rewrites: readonly Rewrite[];
  readonly handlers: readonly HandlerLine[];
  readonly turnsPhpOff: boolean;
  /** Whether it sets `PUBLIC_VARIABLE`. */
  readonly publishes: boolean;
  /** Why the section closes more than it names: it has a password, or it is not known to which requests it applies. */
  readonly doubt: HtaccessNote | undefined;
}

/** What one file denies. */
export interface HtaccessRules {
  readonly directory: string;
  /** Only the sections that can affect a decision. */
  readonly sections: readonly Section[];
  readonly envSettings: readonly EnvSetting[];
  /** The file's `RewriteEngine`. It is `inherited` if there are only other lines of mod_rewrite, and null without any. */
  readonly engine: 'on' | 'off' | 'inherited' | null;
  readonly application: { readonly isNode: boolean } | null;
  /** Set if the file cannot be read as a whole. It may then deny anything. */
  readonly fault: HtaccessNote | null;
  /** The lines that are not applied as they are written. */
  readonly notes: readonly HtaccessNote[];
}

/** Lines that have no effect of their own, or ask for what nginx does anyway. */
const HARMLESS =
  /^(Rewrite(Engine|Base|Cond|Rule)\b|Auth\w+ |Options( +(None|-\w+|\+?FollowSymLinks|\+?SymLinksIfOwnerMatch))+$|DirectoryIndex( +index\.(php|html?))+$)/i;
export const WITHOUT_PHP = /^(php_(flag|value) +engine +(off|0|false)\b|SetHandler +(none|default-handler|Drupal_))/i;

/** Set with `SetEnv`, this variable publishes files although their names match `PRIVATE_FILE`. */
export const PUBLIC_VARIABLE = 'DIRECTORATE_PUBLIC';

const ABOUT_UNKNOWN =
  'Only Apache can evaluate this line, so its denial applies to every request that it might concern. ' +
  'Simplify the line, or turn Apache on.';
const ABOUT_PASSWORD =
  'Without Apache, this password closes its paths to everybody. Turn Apache on, or protect the directory in the settings of the site.';
const ABOUT_HIDDEN =
  'Requests are not sent to this page, and visitors get 403 for the existing files that the rule hides. Turn Apache on to apply it.';
const ABOUT_UNENFORCED =
  'Without Apache, visitors cannot be blocked by this. Block their addresses or host names, or turn Apache on.';

const NO_RULES = { sections: [], envSettings: [], engine: null, application: null, fault: null, notes: [] };

/** Returns rules that close the directory of a file that cannot be read. */
export function closeDirectory(directory: string, fault: FileFault): HtaccessRules {
  const note = noteOnFault(directory, fault);
  return { ...NO_RULES, directory, fault: note, notes: [note] };
}

export const noteOnUnknown = (directory: string, line: Directive): HtaccessNote =>
  noteOn(directory, line, 'closed', ABOUT_UNKNOWN);

/** Finds what an `.htaccess` denies to requests with this method, and which of its lines have no effect without Apache. */
export function compileHtaccess(
  { directory, text, isPassengerEntry = false }: HtaccessFile,
  method = 'GET',
): HtaccessRules {
  if (isPassengerEntry) return { ...NO_RULES, directory, notes: [noteOnPassengerEntry(directory)] };
  const { directives, fault } = parseDirectives(text, method);
  if (fault !== null) return closeDirectory(directory, fault);
  const compiler = new Compiler(directory, method, listClosingHandlers(directives));
  const application = findPassengerLine(directives);
  if (application !== null) compiler.notes.push(noteOn(directory, application.line, 'closed', ABOUT_PASSENGER));
  compiler.addSection(
    directives.filter((directive) => directive !== application?.line),
    { level: 'directory', applies: () => true },
  );
  const { sections, envSettings, notes } = compiler;
  const engine = directives.findLast(({ name }) => name === 'rewriteengine')?.args[0]?.toLowerCase();
  const hasRewriteLines = directives.some(({ name }) => name.startsWith('rewrite'));
  return {
    directory,
    sections,
    envSettings,
    engine: engine === 'on' || engine === 'off' ? engine : hasRewriteLines ? 'inherited' : null,
    application,
    fault: null,
    notes: notes.sort((one, other) => one.line - other.line),
  };
}

interface Place extends Pick<Section, 'level' | 'applies'> {
  /** The start of a section whose condition cannot be evaluated. */
  readonly unknownLine?: Directive | undefined;
  readonly namesOnlyPhp?: boolean;
}

const isRefusal = ({ name, args }: Directive): boolean =>
  /^redirect(match)?$/.test(name) && /^([45]\d\d|gone)$/i.test(args[0] ?? '');
const isPublishing = ({ name, args }: Directive): boolean =>
  name === 'setenv' && args[0] === PUBLIC_VARIABLE && (args[1] ?? '') !== '';
const canRefuse = ({ effect }: Rewrite): boolean => effect === 'forbids' || effect === 'hides';

class Compiler {
  readonly sections: Section[] = [];
  readonly envSettings: EnvSetting[] = [];
  readonly notes: HtaccessNote[] = [];

  constructor(
    private readonly directory: string,
    private readonly method: string,
    private readonly closingHandlers: ReadonlySet<Directive>,
  ) {}

  addSection(directives: readonly Directive[], place: Place): void {
    const { directory } = this;
    const access = compileAccess(directives, this.method);
    const isClosed = access.byHost?.(ANYBODY) === false || access.byRequire?.(ANYBODY) === false;
    const admitting = listAdmittingLines(directives);
    const password = admitting.find(({ text }) => isClosed && /^require\s+(valid-user|user|group)\b/i.test(text));
    for (const line of admitting) this.note(line, isClosed ? 'closed' : 'ignored');
    for (const line of listUnenforcedBlocks(directives)) this.note(line, 'exposed', ABOUT_UNENFORCED);
    const denials = {
      refusals: directives.filter(isRefusal).map((line) => this.compileRefusal(line)),
      rewrites: this.compileRewrites(directives),
      handlers: directives.flatMap((line) => readHandlerLine(line) ?? []),
      turnsPhpOff: directory !== '/' && directives.some((line) => this.turnsPhpOff(line)),
    };
    const { refusals, rewrites, handlers, turnsPhpOff } = denials;
    const denies = isClosed || turnsPhpOff || refusals.length > 0 || rewrites.some(canRefuse);
    const unknown = denies && place.unknownLine !== undefined ? noteOnUnknown(directory, place.unknownLine) : undefined;
    if (unknown !== undefined) this.notes.push(unknown);
    const doubt = unknown ?? (password && noteOn(directory, password, 'closed', ABOUT_PASSWORD));
    const publishes = directives.some(isPublishing);
    if (denies || publishes || handlers.length + rewrites.length > 0 || directives.some(isAccessDirective))
      this.sections.push({ level: place.level, applies: place.applies, access, ...denials, publishes, doubt });
    let branches: (Test | null)[] = [];
    for (const directive of directives) {
      if (directive.name === '<if') branches = [];
      if (isAccessDirective(directive) || directive.name.startsWith('<limit')) continue;
      if (directive.name.startsWith('<')) this.addSection(directive.children, enter(directive, place, branches));
      else this.addLine(directive, place);
    }
  }

  private turnsPhpOff(line: Directive): boolean {
    return (
      WITHOUT_PHP.test(line.text) || (this.closingHandlers.has(line) && line.args.some((one) => /^\.?php$/i.test(one)))
    );
  }

  private addLine(directive: Directive, place: Place): void {
    const { text } = directive;
    const setting = compileEnvSetting(directive);
    if (setting !== null) this.envSettings.push(setting);
    if (this.closingHandlers.has(directive)) return;
    if (readHandlerLine(directive)?.isScript === true) {
      if (place.namesOnlyPhp === true) this.note(directive, 'ignored');
      else this.note(directive, 'closed', ABOUT_HANDLERS);
      return;
    }
    const isApplied =
      isRefusal(directive) || isPublishing(directive) || (WITHOUT_PHP.test(text) && this.directory !== '/');
    if (!isApplied && !HARMLESS.test(text))
      this.notes.push(noteOnShortTags(this.directory, directive) ?? noteOn(this.directory, directive, 'ignored'));
  }

  private compileRefusal(line: Directive): Section['refusals'][number] {
    const source = line.args[1] ?? '';
    const prefix = source.replace(/\/?$/, '/');
    if (line.name === 'redirect') return { test: ({ path }) => `${path}/`.startsWith(prefix), doubt: undefined };
    const pattern = compilePattern(source);
    const doubt = pattern === null ? noteOnUnknown(this.directory, line) : undefined;
    if (doubt !== undefined) this.notes.push(doubt);
    return { test: ({ path }) => pattern?.test(path) ?? null, doubt };
  }

  private compileRewrites(directives: readonly Directive[]): Rewrite[] {
    const { directory } = this;
    const isOff = directives.findLast(({ name }) => name === 'rewriteengine')?.args[0]?.toLowerCase() === 'off';
    const rewrites = isOff ? [] : readRewrites(directives, directory);
    for (const rewrite of rewrites) {
      const { directive, effect, diversion, unknownLine, isBuiltIn } = rewrite;
      if (canRefuse(rewrite) && unknownLine !== undefined) this.notes.push(noteOnUnknown(directory, unknownLine));
      else if (diversion !== null) this.note(directive, 'closed', explainDiversion(diversion, directory));
      else if (effect === 'hides') this.note(directive, 'ignored', ABOUT_HIDDEN);
      else if (effect !== 'forbids' && !isBuiltIn) this.note(directive, 'ignored');
    }
    // A rule that stops also makes an exception from the rules of the directories above.
    const isNeeded = (rewrite: Rewrite): boolean =>
      canRefuse(rewrite) || (rewrite.effect === 'stops' && directory !== '/');
    return rewrites.slice(0, rewrites.findLastIndex(isNeeded) + 1);
  }

  private note(directive: Directive, effect: HtaccessNote['effect'], explanation?: string): void {
    this.notes.push(noteOn(this.directory, directive, effect, explanation));
  }
}

/**
 * Returns the place inside the section that `start` opens. `branches` has the conditions of the `<If>` and `<ElseIf>`
 * sections before this one, and this function adds the section's own condition to it.
 */
function enter(start: Directive, outer: Place, branches: (Test | null)[]): Place {
  const isFiles = start.name.startsWith('<files');
  const own = isFiles ? compileFileTest(start) : compileBranchTest(start);
  const earlier = start.name.startsWith('<else') ? branches : [];
  const tests = [...earlier.map((test): Test | null => test && ((scope) => not(test(scope)))), own];
  if (/^<(else)?if$/.test(start.name)) branches.push(own);
  return {
    level: isFiles && outer.level !== 'if' ? 'files' : 'if',
    applies: (scope) => every([outer.applies, ...tests], (test) => (test === null ? null : test(scope))),
    unknownLine: tests.includes(null) ? start : outer.unknownLine,
    namesOnlyPhp: namesOnlyPhp(start),
  };
}

function compileFileTest({ name, args }: Directive): Test | null {
  const source = args.at(-1) ?? '';
  const pattern = compilePattern(name === '<files' && args[0] !== '~' ? wildcardsToPattern(source) : source);
  return pattern && (({ file }) => pattern.test(file.slice(file.lastIndexOf('/') + 1)));
}

function compileBranchTest({ name, args }: Directive): Test | null {
  if (name === '<else') return () => true;
  return name === '<if' || name === '<elseif' ? compileExpression(args.join(' ')) : null;
}
