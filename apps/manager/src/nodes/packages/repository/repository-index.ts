import { hash } from 'node:crypto';
import { fileNameOf, type StoredPackage } from '../stored-package.js';

/** Renders the file `Packages` of a flat repository. apt resolves `Filename` against the repository's parent. */
export const renderIndex = (repositoryId: string, packages: readonly StoredPackage[]): string =>
  packages
    .map(
      (one) =>
        `${one.control}Filename: ${repositoryId}/${fileNameOf(one)}\nSize: ${one.bytes}\nSHA256: ${one.sha256}\n`,
    )
    .join('\n');

/** Lists the lines of the file `InRelease`, before they are signed. */
export function listReleaseLines(repositoryId: string, index: string, packages: readonly StoredPackage[]): string[] {
  const date = new Date(Math.max(...packages.map(({ uploadedAt }) => uploadedAt.getTime())));
  return [
    'Origin: Directorate',
    'Label: Directorate',
    `Suite: ${repositoryId}/`,
    `Date: ${date.toUTCString()}`,
    'SHA256:',
    ` ${hash('sha256', index)} ${Buffer.byteLength(index)} Packages`,
  ];
}
