import type { Tour } from '../fixture.js';

export const FIREWALL: Tour = {
  name: 'firewall',
  network: '192.0.2',
  hosts: { 'node-1': ['app-server'] },
  pages: [
    {
      page: 'firewall.md',
      steps: {
        'directorate firewall check': { shows: /SSH stays open on port 22/ },
        'directorate firewall confirm': { isRepeated: true },
        'directorate firewall status': { isRepeated: true, shows: /node-1: on/ },
        'directorate-agent doctor': { on: 'node-1', shows: /no cluster port is open to everyone/ },
      },
    },
  ],
};
