/**
 * The rsync(1) arguments that make the target an exact copy, without source and target. Symbolic links are copied as
 * links and never followed. Owners are numeric, because the sender cannot look names up in its
 * chroot. Times are compared to the nanosecond, so that two writes within a second are not confused.
 */
export const mirrorArguments = (timeoutSeconds: number): string[] => [
  '--archive',
  '--no-devices',
  '--hard-links',
  '--sparse',
  '--acls',
  '--xattrs',
  '--numeric-ids',
  '--delete',
  '--modify-window=-1',
  '--exclude=/lost+found',
  '--info=nonreg0',
  `--timeout=${timeoutSeconds}`,
];

/**
 * An rsyncd.conf(5) that lets the client read this directory and do nothing else. Because of the chroot, a service that
 * swaps a subdirectory for a symbolic link during the copy cannot make rsync read outside the directory.
 */
export const senderSettings = (directory: string): string =>
  [
    'use chroot = yes',
    'uid = 0',
    'gid = 0',
    'numeric ids = yes',
    'munge symlinks = no',
    '[data]',
    `path = ${directory}`,
    'read only = yes',
    'list = no',
    '',
  ].join('\n');
