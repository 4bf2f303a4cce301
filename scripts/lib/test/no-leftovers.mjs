const NAMESPACES = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
/** The shell stays as the first process, because that one has to reap the daemons that end. */
const SETUP = 'mkdir -p /run/netns && mount -t tmpfs netns /run/netns && "$@"; exit $?';

/**
 * Wraps a command so that its daemons, mounts and named network namespaces end with it, even if it is stopped before it
 * can clean up. Without root the command is unchanged.
 *
 * @param {string[]} command
 * @returns {string[]}
 */
export const withoutLeftovers = (command) =>
  process.getuid() === 0 ? ['unshare', ...NAMESPACES, '--', 'sh', '-c', SETUP, 'sh', ...command] : command;
