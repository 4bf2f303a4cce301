import { z } from 'zod';
import { line, name } from '#libs/contracts';

/** rsyncd.conf(5) gives `%`, a backslash, `/./` and trailing spaces a meaning. */
const plainPath = line(1024).regex(
  /^(\/(?!\.\.?(\/|$))[^/%\\]+)+(?<!\s)$/,
  'must be an absolute path without ".", "..", "%", a backslash or a final slash',
);

/** Whether the path is this directory, or lies below it. */
export const isWithin = (path: string, directory: string): boolean =>
  directory === '/' || path === directory || path.startsWith(`${directory}/`);

export const overlaps = (one: string, other: string): boolean => isWithin(one, other) || isWithin(other, one);

/** A directory that the node's admin allows the cluster to copy to other nodes, and to overwrite. */
export const directoryDefinition = z
  .strictObject({
    name,
    directory: plainPath,
    /** The directory is neither read nor written unless a disk is mounted here. */
    mountPoint: z.union([z.literal('/'), plainPath]).optional(),
    /** A file that the service's backup touches when it has finished. Each change starts a copy. */
    backupMarker: plainPath.optional(),
    mayBeEmpty: z.boolean().default(false),
  })
  .refine(({ directory, mountPoint }) => isWithin(directory, mountPoint ?? '/'), {
    path: ['mountPoint'],
    error: 'must be the directory or one of its parents',
  });
export type DirectoryDefinition = z.infer<typeof directoryDefinition>;
