// The node refuses an import with these errors, and the manager predicts them from a preview.
import { DomainError } from '#libs/errors';

const mebibytes = (bytes: number): string => `${Math.ceil(bytes / 1024 ** 2)} MiB`;
export const MORE_SPACE = { hint: 'Raise the quota of the site first, or free up space on its store.' };

export const tooLargeForSite = (user: string, bytes: number, roomBytes: number): DomainError => {
  const message = `The pages need ${mebibytes(bytes)}, but ${user} has only ${mebibytes(roomBytes)} left. Nothing was changed.`;
  return new DomainError('conflict', message, MORE_SPACE);
};

export function severalWebRoots(choices: readonly string[]): DomainError {
  const shown = choices.slice(0, 5).map((path) => path || '.');
  return new DomainError('invalid-input', `The source has several possible web roots: ${shown.join(', ')}.`, {
    hint: `Choose one with "from", such as ${shown[0] ?? ''}`,
  });
}
