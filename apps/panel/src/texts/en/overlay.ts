export const overlay = {
  title: 'Overlay network',
  about:
    'An encrypted network between the nodes (VXLAN over WireGuard), for providers that have no shared segment. Balancing, NFS and replication then use it.',
  enable: 'Turn the overlay on',
  enableAbout: 'Allow UDP port 7485 between all nodes first. Existing real servers and replicas keep their addresses.',
  disable: 'Turn the overlay off',
  disableAbout: 'The nodes remove their overlay addresses and keys.',
  network: 'Network',
  networkHelp: 'A private /24, such as 10.20.30.0/24. Leave it empty to get one that no node uses.',
  connecting: 'Connecting',
};
