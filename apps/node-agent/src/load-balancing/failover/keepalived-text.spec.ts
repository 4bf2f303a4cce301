import { describe, expect, it } from 'vitest';
import { parseKeepalived } from '#libs/keepalived';
import { sharedGroup, sharedIps } from '../../testing/shared-ips.js';
import { keepalivedText } from './keepalived-text.js';

const files = {
  hold: '/run/d/hold',
  lower: '/run/d/lower',
  lifeProgram: '/var/lib/d/life.sh',
  signs: '/run/d',
  takenProgram: '/var/lib/d/taken.sh',
};
const textOf = (part: Parameters<typeof sharedIps>[0] = {}): string =>
  keepalivedText(sharedIps(part), files, (address) => (address.startsWith('10.9.') ? 'eth1' : 'eth0'));

describe(keepalivedText.name, () => {
  it('has one instance for each group, with one address in its adverts', () => {
    const instance = textOf().slice(textOf().indexOf('vrrp_instance'));
    expect(instance).toBe(`vrrp_instance directorate-51 {
  state BACKUP
  interface eth0
  virtual_router_id 51
  priority 250
  advert_int 0.1
  unicast_src_ip 10.0.0.2
  unicast_peer {
    10.0.0.3
  }
  track_file {
    hold
    lower
    disabled-51
  }
  track_script {
    life
  }
  notify_master "/usr/bin/sh /var/lib/d/taken.sh /run/d/taken-51"
  virtual_ipaddress {
    10.0.0.100/24 dev eth0
  }
  virtual_ipaddress_excluded {
    fd00::100/64 dev eth0 preferred_lft 0
  }
}
`);
  });

  it('gives the preferred director a higher priority, and uses multicast if configured', () => {
    const text = textOf({
      transport: 'multicast',
      advertMilliseconds: 1000,
      groups: [sharedGroup({ isPreferred: true })],
    });
    expect(text).toContain('priority 252\n  advert_int 1\n  mcast_src_ip 10.0.0.2\n  track_file');
  });

  it('puts each address on the device of its network', () => {
    const addresses = [{ address: '10.9.0.1', prefixLength: 24 }];
    expect(textOf({ groups: [sharedGroup({ addresses })] })).toContain('10.9.0.1/24 dev eth1');
  });

  it('does not depend on DNS', () => {
    expect(textOf()).toContain('\n  router_id directorate\n');
  });

  it('is parsed as intended', () => {
    const { statements, refused } = parseKeepalived(textOf());
    expect(refused).toEqual([]);
    const names = statements.map(({ words }) => words.join(' '));
    expect(names).toEqual([
      'global_defs',
      'track_file hold',
      'track_file lower',
      'vrrp_script life',
      'track_file disabled-51',
      'vrrp_instance directorate-51',
    ]);
    const life = statements.find(({ words }) => words[0] === 'vrrp_script')?.block ?? [];
    expect(life[0]?.words).toEqual(['script', '/usr/bin/sh /var/lib/d/life.sh /run/d']);
  });
});
