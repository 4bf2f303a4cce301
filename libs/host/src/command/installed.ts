import { statSync } from 'node:fs';
import { FIXED_PATH } from './command-runner.js';
import { atOnce } from '../files/at-once.js';

/** Returns the packages of those programs that are not found in the fixed PATH. */
export function missingPackagesOf(programs: Readonly<Record<string, string>>): Promise<string[]> {
  return atOnce(() => [
    ...new Set(Object.entries(programs).flatMap(([program, name]) => (isInstalled(program) ? [] : [name]))),
  ]);
}

function isInstalled(program: string): boolean {
  return FIXED_PATH.split(':').some((folder) => {
    const mode = statSync(`${folder}/${program}`, { throwIfNoEntry: false })?.mode ?? 0;
    return (mode & 0o111) !== 0;
  });
}
