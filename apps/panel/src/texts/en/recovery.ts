export const recovery = {
  recovery: {
    open: 'Recover lost data',
    title: (node: string) => `Recover lost data on ${node}`,
    about:
      'The node gets the stores and services whose nodes have all been removed, and restores their data from the backups. This also continues an incomplete recovery.',
    submit: 'Recover',
    planning: 'Making the plan',
    plan: 'Plan',
    nothing: 'There is nothing to recover. Remove the lost nodes by force first.',
    kinds: { store: 'Store', 'database-service': 'Database service', 'mail-service': 'Mail service' },
    addedRoles: (roles: string) => `New roles of the node: ${roles}.`,
    heldSites: (count: number) => `Sites that are unavailable until they are restored: ${count}.`,
    day: 'Last day',
    dayHelp: 'Later backups are not used. Leave it empty for the newest backups.',
    acceptDataLoss: 'Accept data loss',
    acceptDataLossHelp: 'Directories and databases that cannot be restored go into service empty.',
  },
};
