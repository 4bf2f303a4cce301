interface Exception {
  /** Matches `PAGE: COMMAND`. */
  readonly pattern: RegExp;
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
    count: 38,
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
    pattern: /^(sites|applications|databases|storage|site-backups|nodes)\.md: /,
    count: 59,
    reason: 'No fixture yet. The tier `install-hosting` runs some of them.',
  },
  {
    pattern: /^(deployment|redundancy|redundancy-groups|manager-pair|sms-pairs|two-machines)\.md: /,
    count: 87,
    reason: 'No fixture yet. Most of them need voters.',
  },
  {
    pattern: /^(sms|sms-links|sms-campaigns|sms-migration|sms-outages|alarms|events-and-webhooks)\.md: /,
    count: 68,
    reason: 'No fixture yet. They need SMS gateways, or receivers for notifications.',
  },
];

export const findException = (page: string, command: string): Exception | undefined =>
  EXCEPTIONS.find(({ pattern }) => pattern.test(`${page}: ${command}`));
