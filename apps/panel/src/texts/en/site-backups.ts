export const siteBackups = {
  siteBackups: {
    times: {
      files: 'Files',
      databases: 'Databases',
      backedUp: (part: string) => `${part} backed up`,
      verified: (part: string) => `${part} verified`,
      never: 'Never',
      failed: '(the last test restore failed)',
    },
    title: 'Backups',
    about: 'A backup has the site’s files, mail and databases. Make one before a risky change, such as an update.',
    show: 'Show backups',
    create: 'Back up now',
    none: 'No backups were found.',
    backup: 'Backup',
    nightly: (day: string) => `${day}, nightly`,
    contents: 'Contents',
    files: 'Files',
    database: (name: string) => `Database ${name}`,
    mail: 'Mail',
    mailHelp:
      'Deleted messages and forwarders return, and deleted mailboxes with their former passwords. Newer mail stays.',
    zones: 'DNS zones',
    zonesHelp: 'They get the records that they had at the time of the backup.',
    discardDamaged: 'Discard damaged databases',
    discardDamagedHelp: 'Replaces a database even if its current contents cannot be saved first.',
    restore: 'Restore',
    restoreTitle: (site: string, backup: string) => `Restore ${site} from ${backup}?`,
    restoreWhy:
      'The chosen parts are replaced, and the site may show errors meanwhile. The log of the operation says where their current contents are kept.',
  },
};
