/** One line of `/proc/self/mountinfo` (proc(5)). */
export interface Mount {
  readonly target: string;
  /** The device as `major:minor`, which is the same for every mount of one file system. */
  readonly device: string;
  readonly type: string;
  /** `/dev/loop0`, or `10.0.0.5:/s1`. */
  readonly source: string;
  readonly options: readonly string[];
}

const plain = (text: string): string =>
  text.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

export function parseMounts(mountinfo: string): Mount[] {
  return mountinfo.split('\n').flatMap((line): Mount[] => {
    const [first = '', second] = line.split(' - ');
    const [, , device, , target, own = ''] = first.split(' ');
    const [type, source, shared = ''] = (second ?? '').split(' ');
    if (device === undefined || target === undefined || type === undefined || source === undefined) return [];
    const options = [...new Set([...own.split(','), ...shared.split(',')])];
    return [{ target: plain(target), device, type, source: plain(source), options }];
  });
}

/**
 * Rewrites mount targets to the paths that Directorate uses. The kernel reports real paths, which differ if an admin
 * has moved one of our directories to another disk and left a link. `folders` maps each real path to ours.
 */
export const asWeName = (mounts: readonly Mount[], folders: ReadonlyMap<string, string>): Mount[] =>
  mounts.map((mount) => {
    const real = [...folders.keys()].find((path) => mount.target === path || mount.target.startsWith(`${path}/`));
    return real === undefined
      ? mount
      : { ...mount, target: `${folders.get(real) ?? real}${mount.target.slice(real.length)}` };
  });

/** Returns the mount that is visible at a path, which is the last one if there are several. */
export const mountAt = (mounts: readonly Mount[], target: string): Mount | undefined =>
  mounts.findLast((mount) => mount.target === target);

export const isNfs = (mount: Mount | undefined): boolean => /^nfs4?$/.test(mount?.type ?? '');

/** After an error, newer kernels still list ext4 as `rw`, and add one of the other two options. */
const READ_ONLY_OPTIONS = new Set(['ro', 'emergency_ro', 'shutdown']);

export const isReadOnly = ({ options }: Mount): boolean => options.some((option) => READ_ONLY_OPTIONS.has(option));
