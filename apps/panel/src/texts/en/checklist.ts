/** English texts that lead an admin to a first site. */
export const checklist = {
  checklist: {
    title: 'Hosting checklist',
    about: 'These steps lead to a first site with HTTPS and backups.',
    progress: (done: number, all: number) => `${done} of ${all} required steps are done.`,
    next: (step: string) => `Next: ${step}.`,
    open: 'Open the checklist',
    hide: 'Hide',
    details: 'Details',
    detailsOf: (step: string) => `Details: ${step}`,
    states: { done: 'Done', waiting: 'Waiting', failed: 'Failed', open: 'To do', optional: 'Optional' },
    noDirector: 'A virtual IP needs a node with the role director.',
    noReport: (node: string) => `${node} has not reported which packages it lacks.`,
    noBackup: 'No backup contains a site yet. Back up now, or wait for the nightly backup.',
    steps: {
      cluster: {
        title: 'Cluster',
        why: 'Name the cluster, and choose where nodes reach the manager.',
        action: 'Set up the cluster',
      },
      appServer: {
        title: 'App server',
        why: 'Add a node with the role app server, or give that role to a node.',
        action: 'Open the nodes',
      },
      store: { title: 'Store', why: 'A store holds the files and the mail of sites.', action: 'Add store' },
      address: {
        title: 'Address',
        why: 'Visitors reach the sites at a virtual IP, or at the address of a single server.',
        action: 'Add address',
      },
      database: {
        title: 'Database service',
        why: 'WordPress and most other applications need MariaDB.',
        action: 'Add database service',
      },
      authority: {
        title: 'Certificate authority',
        why: 'A CA such as Let’s Encrypt issues and renews the certificates of sites.',
        action: 'Add certificate authority',
      },
      site: {
        title: 'First site',
        why: 'One form creates the site, with a database, SFTP and WordPress if you like.',
        action: 'Add site',
      },
      packages: {
        title: 'Packages',
        why: 'When a node lacks nginx, PHP or another package, this page offers to install it.',
        action: null,
      },
      https: {
        title: 'HTTPS',
        why: 'The site gets its certificate as soon as its domain points to the cluster.',
        action: null,
      },
      backups: {
        title: 'Backups',
        why: 'Nightly backups go to an SFTP host, S3-compatible storage or a directory.',
        action: 'Enable backups',
      },
      kit: {
        title: 'Recovery kit',
        why: 'If the cluster is lost, you need this file to read its backups.',
        action: 'Get the kit',
      },
      dns: { title: 'DNS', why: 'The cluster can be the name server for the domains of sites.', action: 'Set up DNS' },
      mail: {
        title: 'Mail',
        why: 'With a mail service, sites can have mailboxes and send mail.',
        action: 'Set up mail',
      },
    },
  },
  prerequisites: {
    newTab: '(opens a new tab)',
    appServer: { problem: 'No node is an app server, so nothing will serve the site.', link: 'Give a node that role' },
    store: { problem: 'The cluster has no store for the files of sites.', link: 'Add a store' },
    address: { problem: 'The cluster has no address at which visitors can reach the site.', link: 'Add an address' },
    database: { problem: 'The cluster has no database service.', link: 'Add a database service' },
    mail: { problem: 'The cluster has no mail service.', link: 'Add the mail service' },
    authority: {
      problem: 'The site gets no certificate until the cluster has a certificate authority.',
      link: 'Add a certificate authority',
    },
  },
  newSiteAddresses: {
    wordpress: 'WordPress admin',
    sftpHost: 'SFTP host',
    dns: 'DNS',
    point: (domain: string, addresses: readonly string[]) => `Point ${domain} to ${addresses.join(' and ')}.`,
  },
} as const;
