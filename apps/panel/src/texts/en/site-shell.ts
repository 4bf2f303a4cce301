/** English texts for the shell of a site. */
export const siteShell = {
  siteShell: {
    title: 'Shell',
    off: 'The shell is off. If an operator allows it, you can use SSH, rsync and git with the key of an upload account.',
    about: 'Log in with the key of an upload account. rsync and git use the same address and port.',
    commandOf: (login: string) => `SSH command of ${login}`,
    allow: 'Allow shell',
    allowTitle: (site: string) => `Allow a shell for ${site}?`,
    allowWhy:
      "The keys of the site's upload accounts then open a shell in its sandbox, and its owners can run commands through the API. The site's limits apply.",
    forbid: 'Switch shell off',
    forbidTitle: (site: string) => `Switch off the shell of ${site}?`,
    forbidWhy: "Open SSH sessions and the owners' running commands end. SFTP keeps working.",
  },
} as const;
