import type { Directive } from './directives.js';

export const ABOUT_PASSENGER =
  'This directory has a Python, Ruby or Node.js application for Passenger, which cannot run here. Visitors get 403 ' +
  'for its source code and data. Remove the application, or the lines and the file passenger_wsgi.py that name it.';

const FOR_BROWSERS = /\/(public|static|assets|media|wp-[a-z]+)\//;
const SOURCE =
  /(\.(py[co]?|rb|ru|erb|db|log|ya?ml|toml|cfg|ini|lock)|\/(requirements\.txt|Gemfile|Pipfile|package\.json))$/;
const NODE_SOURCE = /\.([cm]?[jt]sx?|json|ejs|pug|hbs)$/;

/** Returns the first line that sets up an application, and whether Node.js runs it. */
export function findPassengerLine(directives: readonly Directive[]): { line: Directive; isNode: boolean } | null {
  const has = (pattern: RegExp): boolean => directives.some(({ text }) => pattern.test(text));
  const line = directives.find(({ name }) => /^passenger(approot|apptype|startupfile|python|ruby|nodejs)$/.test(name));
  if (line === undefined || has(/^PassengerEnabled\s+"?off/i)) return null;
  return { line, isNode: has(/^Passenger(Nodejs|AppType\s+"?node|StartupFile\s+\S+js"?$)/i) };
}

/** Whether a file belongs to the application in `directory`, and is not meant for browsers. */
export const isApplicationFile = (file: string, directory: string, isNode: boolean): boolean =>
  (SOURCE.test(file) || (isNode && NODE_SOURCE.test(file))) && !FOR_BROWSERS.test(file.slice(directory.length - 1));
