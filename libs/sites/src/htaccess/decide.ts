import type { HtaccessNote } from '#libs/contracts';
import { readEnv } from './environment.js';
import { isHandledAsScript } from './handlers.js';
import { isApplicationFile } from './passenger.js';
import type { CheckedRequest, Scope } from './request.js';
import { applyRewrites } from './rewrites.js';
import { type HtaccessRules, noteOnUnknown, type Section } from './rules.js';

export interface Decision {
  readonly isClosed: boolean;
  /** Whether the owner has published the file with `DIRECTORATE_PUBLIC`. */
  readonly isPublished?: boolean;
  /** Set if the request is refused although Apache might have answered it. */
  readonly doubt?: HtaccessNote | undefined;
}

/** A section that applies to the request, or may apply. An uncertain section can refuse the request, but not admit it. */
interface Applying {
  readonly section: Section;
  readonly rules: HtaccessRules;
  readonly isCertain: boolean;
}

const LEVELS = ['directory', 'files', 'if'] as const;

/**
 * Decides whether the `.htaccess` files along the path of a request deny it. `chain` starts with the outermost file.
 * With `skipsDenials`, only the lines count that Apache ignores: `php_flag engine off`, and those of Passenger.
 */
export function decideAccess(
  chain: readonly HtaccessRules[],
  request: CheckedRequest,
  skipsDenials: boolean,
): Decision {
  const { path, file } = request;
  const fault = chain.find((rules) => rules.fault !== null)?.fault ?? null;
  if (fault !== null && !skipsDenials) return { isClosed: true, doubt: fault };
  if (chain.some(({ directory, application }) => application && isApplicationFile(file, directory, application.isNode)))
    return { isClosed: true };
  const envSettings = chain.flatMap((rules) => rules.envSettings);
  const scope: Scope = { ...request, readEnv: (name) => readEnv(envSettings, name, scope) };
  const applying = listApplying(
    chain,
    scope,
    ({ turnsPhpOff, publishes }) => !skipsDenials || turnsPhpOff || publishes,
  );
  // It is not known here whether Apache answers for a directory with its index.php.
  const mayRunPhp = /\.php(\/|$)/.test(path) || (skipsDenials && path.endsWith('/'));
  const withoutPhp = mayRunPhp ? applying.find(({ section }) => section.turnsPhpOff) : undefined;
  if (withoutPhp !== undefined) return refuseBy(withoutPhp);
  const isPublished = applying.some(({ section, isCertain }) => section.publishes && isCertain);
  if (skipsDenials) return { isClosed: false, isPublished };
  const handlers = applying.flatMap(({ section, isCertain }) =>
    section.handlers.filter((one) => isCertain || one.isScript),
  );
  return (
    findDenial(applying, scope, 'byHost') ??
    findDenial(applying, scope, 'byRequire') ??
    findRefusal(applying, scope) ??
    findRefusingRewrite(chain, applying, scope) ?? {
      isClosed: request.kind === 'file' && isHandledAsScript(file, handlers),
      isPublished,
    }
  );
}

function listApplying(chain: readonly HtaccessRules[], scope: Scope, matters: (one: Section) => boolean): Applying[] {
  const applying: Applying[] = [];
  for (const level of LEVELS)
    for (const rules of chain)
      for (const section of rules.sections) {
        const applies = section.level === level && matters(section) && section.applies(scope);
        if (applies !== false) applying.push({ section, rules, isCertain: applies === true });
      }
  return applying;
}

const refuseBy = ({ section }: Applying): Decision => ({ isClosed: true, doubt: section.doubt });

function findDenial(applying: readonly Applying[], scope: Scope, kind: keyof Section['access']): Decision | null {
  for (const one of applying.toReversed()) {
    const isAdmitted = one.section.access[kind]?.(scope);
    if (isAdmitted === false) return refuseBy(one);
    if (isAdmitted === true && one.isCertain) break;
  }
  return null;
}

function findRefusal(applying: readonly Applying[], scope: Scope): Decision | null {
  for (const { section, isCertain } of applying) {
    const refusal = section.refusals.find(({ test }) => test(scope) !== false);
    if (refusal !== undefined) return { isClosed: true, doubt: isCertain ? refusal.doubt : section.doubt };
  }
  return null;
}

/**
 * Apache applies only the rules of the nearest file that has any. Here the denials of the files above count as well,
 * unless a nearer rule lets the request through, because most people who write one expect that.
 */
function findRefusingRewrite(
  chain: readonly HtaccessRules[],
  applying: readonly Applying[],
  scope: Scope,
): Decision | null {
  const nearest = chain.findLast(({ engine }) => engine !== null);
  const isOn = chain.findLast(({ engine }) => engine === 'on' || engine === 'off')?.engine === 'on';
  for (const { section, rules, isCertain } of applying.toReversed()) {
    if (section.rewrites.length === 0) continue;
    const { directory } = rules;
    const isTop = section.level === 'directory';
    const subject = isTop ? scope.path.slice(directory.length) : scope.read('DOCUMENT_ROOT') + scope.path;
    const outcome = applyRewrites(section.rewrites, { directory, subject, mayHide: isOn && rules === nearest }, scope);
    if (outcome === 'stopped' && isCertain) break;
    if (outcome === null || outcome === 'stopped') continue;
    const doubt = outcome.unknownLine && noteOnUnknown(directory, outcome.unknownLine);
    return { isClosed: true, doubt: isCertain ? doubt : section.doubt };
  }
  return null;
}
