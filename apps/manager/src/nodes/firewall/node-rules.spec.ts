import { expect, it } from 'vitest';
import { toRuleView } from './describe-rule.js';
import { listNodeRules } from './node-rules.js';

const list = (sections: object): string[] =>
  listNodeRules({ agentPort: 7480, sections, syncDaemons: [], manager: null }, [])
    .map(toRuleView)
    .map(({ ports, sources }) => `${ports.join()} ${sources.join() || 'anyone'}`);

it.each([
  ['nothing', {}, []],
  [
    'a standby store',
    { storeReplica: { partner: { address: '10.9.0.2' } } },
    ['tcp/2049 members', 'tcp/7484 members,10.9.0.2'],
  ],
  ['a database pair', { databaseServers: [{ port: 7410, external: null, pair: {} }] }, ['tcp/7410,tcp/7411 members']],
  ['an external database', { databaseServers: [{ port: 3306, external: {}, pair: null }] }, []],
  ['SFTP alone', { uploads: { ftps: null } }, ['tcp/2222 anyone']],
  ['a shell', { uploads: { ftps: null, hasShell: true } }, ['tcp/2222 anyone', 'tcp/2223 anyone']],
  ['FTPS', { uploads: { ftps: {} } }, ['tcp/2222 anyone', 'tcp/21,tcp/50000-50999 anyone']],
  ['the overlay', { overlay: {} }, ['udp/7485 members']],
  [
    'IPv6 failover',
    { failover: { groups: [{ ownAddress: 'fd00::1' }] } },
    ['vrrp members,fe80::/10', 'udp/8848 members,fe80::/10'],
  ],
  [
    'the PROXY protocol',
    { trustedProxies: [{ headers: null, networks: ['192.0.2.0/24'] }] },
    ['tcp/81,tcp/444 192.0.2.0/24'],
  ],
  ['a proxy without networks', { trustedProxies: [{ headers: null, networks: [] }] }, []],
])('opens the ports for %s', (_work, sections, expected) => {
  expect(list(sections)).toEqual(['tcp/7480 members', ...expected]);
});
