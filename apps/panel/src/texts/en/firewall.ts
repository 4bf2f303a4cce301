export const firewall = {
  firewall: {
    title: 'Firewall',
    about:
      'While the firewall is on, each node accepts connections only for SSH and its own services. Only cluster members can reach the cluster’s internal ports.',
    on: 'The firewall is on.',
    off: 'The firewall is off. Below is what each node would accept besides SSH.',
    members: (addresses: string) => `Members: ${addresses}`,
    turnOn: 'Turn on',
    turnOnTitle: 'Turn the firewall on',
    turnOnWhy: 'The change is rolled back unless you confirm it within two minutes.',
    settings: 'Edit settings',
    settingsTitle: 'Firewall settings',
    waiting: 'Confirm or roll back the last change first.',
    states: {
      off: 'Off',
      on: 'On',
      unconfirmed: 'Unconfirmed',
      applying: 'Applying',
      'rolled-back': 'Rolled back',
      suspended: 'Suspended',
      failed: 'Failed',
      unknown: 'Unknown',
    },
    rulesOf: (node: string) => `Rules of ${node}`,
    purpose: 'Purpose',
    destinations: 'Destinations',
    anyone: 'anyone',
    all: 'all',
    onInterface: (name: string) => ` on ${name}`,
    ownRules: 'Your rules',
    noRules: 'Add a rule for each of your own programs that other hosts must reach.',
    check: {
      run: 'Check nodes',
      title: 'Programs that the firewall cuts off',
      failed: (error: string) => `Not checked: ${error}`,
      summary: (sshPorts: string, count: number) =>
        `SSH stays open on port ${sshPorts}. ${count === 0 ? 'No program is cut off.' : 'These programs are cut off unless you add a rule:'}`,
      listener: (port: string, address: string, isOpenToMembers: boolean) =>
        `${port} at ${address === '*' ? 'all addresses' : address}${isOpenToMembers ? ', still open to members' : ''}`,
      missing: 'Another firewall on this node lacks these rules:',
    },
  },
};
