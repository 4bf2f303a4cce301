import type { Directive } from './directives.js';
import { compilePattern } from './pattern.js';
import { findVariable, type Scope, type Test } from './request.js';

/** A `SetEnvIf` or one of its relatives, with which blocks of user agents and referers are often written. */
export interface EnvSetting {
  readonly test: Test;
  /** The values by their names in upper case. A variable that the line removes is undefined. */
  readonly values: ReadonlyMap<string, string | undefined>;
}

const ATTRIBUTES = /^(remote_(addr|host)|server_addr|request_(method|uri))$/i;

/** Compiles a `SetEnvIf` or a related line. Returns null for any other directive. */
export function compileEnvSetting({ name, args }: Directive): EnvSetting | null {
  if (!/^(setenvif|browsermatch)(nocase)?$/.test(name)) return null;
  const [attribute = '', source = '', ...settings] = name.startsWith('browser') ? ['User-Agent', ...args] : args;
  const read = findVariable(ATTRIBUTES.test(attribute) ? attribute : `HTTP:${attribute}`);
  const pattern = compilePattern(source, name.endsWith('nocase'));
  const values = settings.map((setting): [string, string | undefined] => {
    const [variable = '', value = '1'] = setting.split('=');
    return [variable.replace('!', '').toUpperCase(), variable.startsWith('!') ? undefined : value];
  });
  return { test: (scope) => pattern?.test(read?.(scope) ?? '') ?? null, values: new Map(values) };
}

/** Returns the value of a variable for this request. If several matching lines set it, the last one decides. */
export function readEnv(settings: readonly EnvSetting[], name: string, scope: Scope): ReturnType<Scope['readEnv']> {
  for (const { test, values } of settings.toReversed()) {
    const isMatch = values.has(name) && test(scope);
    if (isMatch !== false) return isMatch === null ? null : values.get(name);
  }
  return undefined;
}
