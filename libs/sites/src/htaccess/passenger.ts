import type { Directive } from './directives.js';

export const ABOUT_PASSENGER =
  'This directory has a Python, Ruby or Node.js application for Passenger, which cannot run here. Visitors get 403 ' +
  'for its source code and data. Remove the application, or the lines and the file passenger_wsgi.py that name it.';

const FOR_BROWSERS = '(?:public|static|assets|media|wp-[a-z]+)';
const SOURCES = String.raw`py[co]?|rb|ru|erb|db|log|ya?ml|toml|cfg|ini|lock`;
const NODE_SOURCES = String.raw`[cm]?[jt]sx?|json|ejs|pug|hbs`;
const MANIFESTS = String.raw`requirements\x2etxt|Gemfile|Pipfile|package\x2ejson`;

/** Returns the first line that sets up an application, and whether Node.js runs it. */
export function findPassengerLine(directives: readonly Directive[]): { line: Directive; isNode: boolean } | null {
  const has = (pattern: RegExp): boolean => directives.some(({ text }) => pattern.test(text));
  const line = directives.find(({ name }) => /^passenger(approot|apptype|startupfile|python|ruby|nodejs)$/.test(name));
  if (line === undefined || has(/^PassengerEnabled\s+"?off/i)) return null;
  return { line, isNode: has(/^Passenger(Nodejs|AppType\s+"?node|StartupFile\s+\S+js"?$)/i) };
}

/** Returns the pattern for the files of an application that are not meant for browsers. `base` matches its directory. */
export function matchApplicationFiles(base: string, isNode: boolean): string {
  const extensions = isNode ? `${SOURCES}|${NODE_SOURCES}` : SOURCES;
  return String.raw`^${base}(?!(?:.*/)?${FOR_BROWSERS}/).*(?:\x2e(?:${extensions})|(?<=/)(?:${MANIFESTS}))\z`;
}
