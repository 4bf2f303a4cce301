import { readdirSync, readFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';

export interface Program {
  /** The path within the checkout. */
  readonly file: string;
  /** A value of `EXTENSIONS`, or else the interpreter that the first line names. */
  readonly language: string;
  /** True if the first line is a shebang, or `# shellcheck shell=NAME`. */
  readonly namesInterpreter: boolean;
}

const EXTENSIONS: Readonly<Record<string, string>> = {
  '.bash': 'shell',
  '.lua': 'lua',
  '.php': 'php',
  '.pl': 'perl',
  '.pm': 'perl',
  '.py': 'python',
  '.sh': 'shell',
};
const INTERPRETERS: Readonly<Record<string, string>> = { sh: 'shell', bash: 'shell', dash: 'shell', luajit: 'lua' };
/** oxlint checks these. */
const SCRIPTS = /\.[cm]?[jt]sx?$/;
/** What is installed or generated, and the recordings of releases, which are never edited. */
const NOT_SOURCES = /(^|\/)node_modules$|^(\.git|\.state|coverage|dist|test\/releases)$/;

function listFiles(top: string, directory = ''): string[] {
  return readdirSync(join(top, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (NOT_SOURCES.test(path)) return [];
    if (entry.isDirectory()) return listFiles(top, path);
    return entry.isFile() ? [path] : [];
  });
}

/** Returns the interpreter without its directory and version, such as `python` for `#!/usr/bin/env python3`. */
function readInterpreter(path: string): string | undefined {
  const line = /^#(?:!| shellcheck shell=)(.*)/.exec(readFileSync(path).toString('latin1', 0, 256))?.[1];
  if (line === undefined) return undefined;
  const names = line.split(/\s+/).map((word) => basename(word));
  return (names.find((name) => !/^(env|busybox|-.*|)$/.test(name)) ?? line).replace(/[\d.]+$/, '');
}

/** Finds the programs in other languages than TypeScript and JavaScript, by their extension or their first line. */
export function findPrograms(top: string): Program[] {
  return listFiles(top)
    .filter((file) => !SCRIPTS.test(file))
    .sort()
    .flatMap((file) => {
      const interpreter = readInterpreter(join(top, file));
      const language = EXTENSIONS[extname(file)] ?? INTERPRETERS[interpreter ?? ''] ?? interpreter;
      return language === undefined ? [] : [{ file, language, namesInterpreter: interpreter !== undefined }];
    });
}
