/** English texts for the pages that show the databases, mail, DNS and backups of all sites. */
export const clusterPages = {
  clusterPages: {
    site: 'Site',
    service: 'Service',
    empty: (what: string) => `No ${what} yet`,
    setUp: (service: string) => `Set up the ${service}`,
    addOnSite: (tab: string) => `Add one on the ${tab} tab of a site.`,
    needsRoles: {
      mail: 'The mail service needs an app server that also has the role mail.',
      dns: 'The DNS service needs a node with the role DNS.',
    },
    toRoles: 'Edit the roles of a node',
    chooseSite: 'Choose a site',
    databases: {
      title: 'Databases',
      about: 'The databases of all sites. Add and change them on the page of their site.',
    },
    mailDomains: {
      title: 'Mail domains',
      about: 'The mail domains of all sites. Add and change them on the page of their site.',
    },
    receives: 'Receives mail',
    mailboxes: {
      title: 'Mailboxes',
      about: 'The mailboxes of all sites. Add and change them on the page of their site.',
    },
    mailQueue: { title: 'Mail queue', about: 'Messages that wait for delivery, and why they wait.' },
    mailTrace: { title: 'Mail trace', about: 'Find out what happened to a message, from the mail logs of all nodes.' },
    mailService: { title: 'Mail service and relay', about: 'How the cluster receives and sends mail.' },
    zones: {
      title: 'DNS zones',
      about: 'The zones of all sites. Add them and edit their records on the page of their site.',
    },
    nameServers: { title: 'Name servers', about: 'The nodes with the role DNS answer for the zones of all sites.' },
    siteBackups: { title: 'Backups of sites', about: 'When each site was last backed up. Open a site to restore it.' },
    files: 'Files',
    verified: 'Files verified',
    failedVerification: 'Verification failed',
    managerBackups: {
      title: 'Backups of the manager',
      about: 'They contain the cluster’s configuration, users and keys, but not the files or databases of sites.',
    },
    size: 'Size',
    copy: 'Last copy',
    schedule: { title: 'Schedule', about: 'When backups begin, and how long they are kept.' },
    noDestination: 'The cluster has no backup destination.',
    notCovered: (subjects: string) => `Not backed up to a destination: ${subjects}.`,
    toDestination: 'Open the backup destination',
  },
} as const;
