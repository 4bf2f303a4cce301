import type { Command } from '../shared/guides.js';

interface Exception {
  /** Matches `PAGE: COMMAND`. */
  readonly pattern: RegExp;
  /** Limits the exception to the commands under these headings. */
  readonly sections?: readonly string[];
  /** How many commands this is the first exception for. It keeps a new command from being left out unnoticed. */
  readonly count: number;
  /** What the hosts of a tour lack. */
  readonly needs: string;
  /** The file, below `test`, of the test that runs these commands. */
  readonly runBy: string;
}

/** The commands of the guides that the tier `manual` leaves to other tests. */
export const EXCEPTIONS: readonly Exception[] = [
  {
    pattern: /^rented-servers\.md: directorate overlay /,
    count: 2,
    needs: 'WireGuard',
    runBy: 'scenarios/nodes/overlay/overlay-cluster.ts',
  },
  {
    pattern: /^moving-in\.md: directorate accounts /,
    count: 4,
    needs: 'a former server',
    runBy: 'scenarios/site-imports/account-import.ts',
  },
  {
    pattern: /^moving-in\.md: directorate sites compare /,
    count: 2,
    needs: 'a former server',
    runBy: 'e2e/site-imports/compare/compare.e2e-spec.ts',
  },
  {
    pattern: /^web-tools\.md: /,
    count: 4,
    needs: 'Adminer and Roundcube',
    runBy: 'e2e/web-tools/web-tools.e2e-spec.ts',
  },
  {
    pattern: /^address-providers\.md: /,
    count: 4,
    needs: 'a hosting provider',
    runBy: 'e2e/load-balancing/address-providers.e2e-spec.ts',
  },
  {
    pattern: /^deployment\.md: /,
    sections: ['Two servers that do everything'],
    count: 6,
    needs: 'systemd and DRBD',
    runBy: 'whole-cluster/guide/two-servers.ts',
  },
  {
    pattern:
      /^(installation|user-guide|wordpress)\.md: (apt install \.\/directorate-\*\.deb|directorate-setup --hosting --acme letsencrypt)$/,
    count: 6,
    needs: 'systemd and apt',
    runBy: 'one-address/setup.ts',
  },
  {
    pattern: /^two-servers\.md: /,
    sections: ['Add the second server', 'If the run stops', 'Replace a dead server'],
    count: 7,
    needs: 'systemd and DRBD',
    runBy: 'whole-cluster/guide/two-servers.ts',
  },
  {
    pattern: /^debian-upgrade\.md: /,
    count: 10,
    needs: 'reboots and apt',
    runBy: 'whole-cluster/trials/debian-upgrade.ts',
  },
  {
    pattern: /^disaster-recovery\.md: (apt install|directorate-manager recover) /,
    count: 3,
    needs: 'systemd and apt',
    runBy: 'whole-cluster/cluster-recovery/steps.ts',
  },
  {
    pattern: /^installation\.md: /,
    sections: ['Install without packages'],
    count: 3,
    needs: 'the npm registry',
    runBy: 'install/chapters/checkout.ts',
  },
  {
    pattern: /^installation\.md: npm start$/,
    count: 1,
    needs: 'a host of its own',
    runBy: 'scenarios/demonstration/demonstration.ts',
  },
  {
    pattern: /^(installation|upgrade)\.md: (?!directorate rolling )/,
    count: 10,
    needs: 'systemd and apt',
    runBy: 'install/chapters.ts',
  },
  {
    pattern: /^backup\.md: /,
    sections: ['The manager', "At the cluster's destination", 'Nightly backups', 'Restore the manager'],
    count: 9,
    needs: 'systemd and apt',
    runBy: 'install/chapters.ts',
  },
  {
    pattern: /^importing\.md: (systemctl|ldirectord) /,
    count: 7,
    needs: 'systemd',
    runBy: 'install/chapters/former-balancers.ts',
  },
  {
    pattern: /: (apt install|systemctl|directorate-setup|directorate nodes install-packages) /,
    count: 38,
    needs: 'systemd and apt',
    runBy: 'install/chapters/guides.ts',
  },
  {
    pattern: /^(maintenance|upgrade)\.md: directorate rolling /,
    count: 6,
    needs: 'reboots and apt',
    runBy: 'install/chapters/rolling.ts',
  },
  { pattern: /^shell\.md: (ssh|rsync|git) /, count: 3, needs: 'IPVS', runBy: 'scenarios/sites/shell/site-shell.ts' },
  { pattern: /^uploads\.md: sftp /, count: 1, needs: 'IPVS', runBy: 'install/chapters/hosting.ts' },
  { pattern: /^user-guide\.md: curl /, count: 1, needs: 'IPVS', runBy: 'scenarios/sites/site.ts' },
  {
    pattern: /^storage\.md: /,
    sections: [
      'Replicated stores',
      'Serve sites on the same two nodes',
      'Failover and switchover',
      'Remove the replica',
    ],
    count: 10,
    needs: 'DRBD',
    runBy: 'scenarios/storage/replica/serving-suite.ts',
  },
  {
    pattern: /^deployment\.md: directorate stores (replicate|list)/,
    count: 4,
    needs: 'DRBD',
    runBy: 'scenarios/storage/replica/serving-suite.ts',
  },
  {
    pattern: /^public-addresses\.md: .* --paired-with /,
    count: 1,
    needs: 'IPv6',
    runBy: 'e2e/sites/public-addresses.e2e-spec.ts',
  },
  {
    pattern: /^storage\.md: directorate stores examine /,
    count: 1,
    needs: 'an NFS server',
    runBy: 'scenarios/storage/storage-external.ts',
  },
  {
    pattern: /^mailboxes\.md: directorate mail mailboxes fetch /,
    count: 2,
    needs: 'another IMAP server',
    runBy: 'scenarios/mail/mail-clients.ts',
  },
];

export const findException = ({ page, section, command }: Command): Exception | undefined =>
  EXCEPTIONS.find((one) => one.pattern.test(`${page}: ${command}`) && (one.sections?.includes(section) ?? true));
