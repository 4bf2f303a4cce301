import type { Command } from './pages.js';

interface Exception {
  /** Matches `PAGE: COMMAND`. */
  readonly pattern: RegExp;
  /** Limits the exception to the commands under this heading. */
  readonly section?: string;
  /** How many commands this is the first exception for. It keeps a new command from being left out unnoticed. */
  readonly count: number;
  readonly reason: string;
}

/** The commands of the guides that the tier `manual` does not run. */
export const EXCEPTIONS: readonly Exception[] = [
  {
    pattern: /^(installation|packages|backup)\.md: /,
    count: 24,
    reason: 'The installation test runs these pages, and has its own list of exceptions.',
  },
  {
    pattern: /: (apt install|systemctl|directorate-setup) /,
    count: 42,
    reason: 'They need systemd. The installation test runs those of the first installation and of the hosting guides.',
  },
  {
    pattern: /: (curl |sftp |ldirectord |directorate sites verify)/,
    count: 9,
    reason: 'They need a kernel with IPVS. The tier `install-hosting` runs `sftp` and `sites verify`.',
  },
  {
    pattern: /^(replicated-stores|rolling)\.md: /,
    count: 15,
    reason: 'They need a kernel with DRBD, or hosts that can reboot.',
  },
  {
    pattern: /^deployment\.md: directorate stores (replicate|list)/,
    count: 4,
    reason: 'They create a replica and wait for it, which needs a kernel with DRBD.',
  },
  {
    pattern: /^dns\.md: directorate sites dns check /,
    count: 1,
    reason: 'It asks the public DNS. The e2e spec of DNS runs it against a name server of its own.',
  },
  {
    pattern: /^storage\.md: directorate stores examine /,
    count: 1,
    reason: 'It tests an external NFS server, which needs a kernel with nfsd.',
  },
  {
    pattern: /^nodes\.md: directorate nodes install-packages /,
    count: 1,
    reason: 'It needs an agent that was installed from its package, systemd and a package mirror.',
  },
  {
    pattern: /^deployment\.md: /,
    section: 'No single store',
    count: 4,
    reason: 'No fixture yet. They add the nodes and the store of the layout.',
  },
];

export const findException = ({ page, section, command }: Command): Exception | undefined =>
  EXCEPTIONS.find((one) => one.pattern.test(`${page}: ${command}`) && (one.section ?? section) === section);
