/** English texts for the page of a site. */
export const sitePage = {
  sitePage: {
    sections: 'Site sections',
    overview: 'Overview',
    tabs: {
      files: 'Files',
      databases: 'Databases',
      mail: 'Mail',
      domains: 'Domains',
      php: 'PHP',
      cron: 'Cron',
      backups: 'Backups',
      logs: 'Logs',
    },
    restoreFirst: 'The site is deleted. Restore it to use this page.',
  },
} as const;
