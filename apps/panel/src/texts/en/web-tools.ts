export const webTools = {
  webTools: {
    openDatabase: 'Open database',
    openDatabaseNamed: (name: string) => `Open database ${name}`,
    webmailOf: (address: string) => `Webmail for ${address}`,
    close: 'Close',
    removeWhy: (tool: string) => `${tool} stops answering at this name. No data is deleted.`,
    toSettings: 'Open the settings',
    domain: 'Host name',
    domainHelp: 'Point this name to the same address as your sites. It must differ from the name of the panel.',
    running: 'Running',
    notReady: 'Not ready',
    certificate: (reason: string) => `Browsers warn until this name has a certificate. ${reason}`,
    adminer: {
      title: 'Adminer',
      notOpened: 'The database cannot be opened',
      about: 'Site owners browse and edit their databases with “Open database”, without a password.',
      add: 'Set up Adminer',
      example: 'db.hosting.example',
    },
    webmail: {
      title: 'Webmail',
      notOpened: 'Webmail cannot be opened',
      about: 'Mailbox users read their mail in Roundcube, and change their password and out-of-office reply there.',
      add: 'Set up webmail',
      example: 'webmail.hosting.example',
    },
  },
} as const;
