import { PACKAGE_NAMES } from '#libs/contracts';
import type { CommandRunner } from '../command/command-runner.js';

const FIELDS = { '': '${Pre-Depends},${Depends}', 'Conflicts:': '${Conflicts},${Breaks}' };

const isOnOwnPackage = (relation: string): boolean => PACKAGE_NAMES.some((name) => relation.startsWith(name));

/** Returns what package files demand of other software, as arguments of `apt-get satisfy` that contain no spaces. */
export async function readRelations(commands: CommandRunner, paths: readonly string[]): Promise<string[]> {
  const found = new Set<string>();
  for (const path of paths) {
    for (const [prefix, format] of Object.entries(FIELDS)) {
      const { stdout } = await commands.run({ program: 'dpkg-deb', args: ['--show', `--showformat=${format}`, path] });
      for (const relation of stdout.replaceAll(/\s/g, '').split(','))
        if (relation !== '' && !isOnOwnPackage(relation)) found.add(`${prefix}${relation}`);
    }
  }
  return [...found];
}
