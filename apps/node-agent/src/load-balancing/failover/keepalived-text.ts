import type { FailoverGroup, FailoverSection } from '#libs/contracts';
import { type Directive, renderKeepalived } from '#libs/keepalived';
import { isVirtualMacDevice } from '#libs/net';

/** The files through which the agent controls and monitors a running keepalived. */
export interface KeepalivedFiles {
  /** While this file is not 0, keepalived releases all addresses and takes over none. */
  readonly hold: string;
  /** The number in this file is added to keepalived's priority. */
  readonly lower: string;
  /** The script that keepalived runs periodically, and the directory that is passed to it. */
  readonly lifeProgram: string;
  readonly signs: string;
  /** The script that keepalived runs after it has taken over addresses. */
  readonly takenProgram: string;
}

/** Returns the network device for an address. */
export type DeviceOf = (address: string) => string;

/**
 * The VRRP priority. All directors have the same priority, so none preempts another. A high value shortens the time
 * between a director releasing its addresses and the failover.
 */
export const PRIORITY = 250;
const PREFERRED_PRIORITY = 252;
/** The priority penalty for a director whose agent is dead, since its real servers are no longer checked. */
const WITHOUT_AGENT = '-100';
/** keepalived 2.3.3 disables a script as insecure if its path leads through the link /bin. */
const SHELL = '/usr/bin/sh';

const line = (...words: string[]): Directive => ({ words });
const block = (words: readonly string[], inner: readonly Directive[]): Directive => ({ words, block: inner });

/** Renders the keepalived.conf(5) with which directors share virtual IPs. */
export function keepalivedText(section: FailoverSection, files: KeepalivedFiles, deviceOf: DeviceOf): string {
  const trackFile = (name: string, file: string, weight: string): Directive =>
    block(['track_file', name], [line('file', file), line('weight', weight), line('init_file', '0')]);
  return renderKeepalived([
    block(
      ['global_defs'],
      [
        // Without a router_id, keepalived resolves the host name, and hangs while the name servers do not answer.
        line('router_id', 'directorate'),
        line('vrrp_version', '3'),
        // Real-time scheduling would be better, but keepalived 2.2.7 does not survive a reload with it.
        line('vrrp_priority', '-20'),
        line('vrrp_no_swap'),
        line('enable_script_security'),
        line('script_user', 'root'),
        // After a split brain, repeat the gratuitous ARP so that neighbours learn which director won.
        line('vrrp_garp_lower_prio_repeat', '3'),
        line('vrrp_garp_lower_prio_delay', '1'),
        line('vrrp_higher_prio_send_advert', 'true'),
      ],
    ),
    trackFile('hold', files.hold, '0'),
    trackFile('lower', files.lower, '1'),
    block(
      ['vrrp_script', 'life'],
      [
        line('script', `${SHELL} ${files.lifeProgram} ${files.signs}`),
        line('interval', '2'),
        line('timeout', '20'),
        line('weight', WITHOUT_AGENT),
        line('fall', '2'),
        line('rise', '1'),
      ],
    ),
    ...section.groups.map(({ routerId }) =>
      trackFile(`disabled-${routerId}`, `${files.signs}/disabled-${routerId}`, '0'),
    ),
    ...section.groups.map((group) => instance(group, section, files, deviceOf)),
  ]);
}

function instance(
  { routerId, addresses, isPreferred, ownAddress, others, usesVirtualMac }: FailoverGroup,
  { advertMilliseconds, transport }: FailoverSection,
  { takenProgram, signs }: KeepalivedFiles,
  deviceOf: DeviceOf,
): Directive {
  const [first, ...rest] = addresses.map(({ address, prefixLength }) =>
    line(
      // A second route to the subnet could draw the node's own traffic to the virtual MAC.
      `${address}/${isVirtualMacDevice(deviceOf(address)) ? 32 : prefixLength}`,
      'dev',
      deviceOf(address),
      // Prevents the address from being the source of the node's own connections (ip-address(8)).
      ...(address.includes(':') ? ['preferred_lft', '0'] : []),
    ),
  );
  return block(
    ['vrrp_instance', `directorate-${routerId}`],
    [
      line('state', 'BACKUP'),
      line('interface', deviceOf(ownAddress)),
      line('virtual_router_id', `${routerId}`),
      line('priority', `${isPreferred ? PREFERRED_PRIORITY : PRIORITY}`),
      line('advert_int', `${advertMilliseconds / 1000}`),
      line(transport === 'unicast' ? 'unicast_src_ip' : 'mcast_src_ip', ownAddress),
      ...(transport === 'unicast'
        ? [
            block(
              ['unicast_peer'],
              others.map(({ address }) => line(address)),
            ),
          ]
        : []),
      // Repeat the gratuitous ARP, so that switches remember the virtual MAC. VRRP adverts and replies to clients are sent
      // from the interface's own MAC.
      ...(usesVirtualMac === true ? [line('garp_master_refresh', '10')] : []),
      block(['track_file'], [line('hold'), line('lower'), line(`disabled-${routerId}`)]),
      block(['track_script'], [line('life')]),
      line('notify_master', `${SHELL} ${takenProgram} ${signs}/taken-${routerId}`),
      block(['virtual_ipaddress'], first === undefined ? [] : [first]),
      // Only the first address is advertised. An advert cannot hold them all, and directors that learn of a new address
      // at different times would reject each other's adverts.
      ...(rest.length === 0 ? [] : [block(['virtual_ipaddress_excluded'], rest)]),
    ],
  );
}
