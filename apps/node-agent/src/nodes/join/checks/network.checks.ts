import type { NetworkPort } from '#libs/host';
import { fail, isRealServer, pass, warn, type JoinCheck, type CheckFinding } from './check.js';

/** Maximum number of virtual IPs to probe. Each probe takes up to two seconds (RFC 5227). */
const MAX_PROBES = 64;
const PROBES_AT_ONCE = 16;

export function arpSysctlsCheck(network: NetworkPort, device: () => string): JoinCheck {
  return {
    check: 'arp-sysctls',
    title: 'ARP settings can be set',
    async run(request): Promise<CheckFinding> {
      if (!isRealServer(request)) return pass('the roles need no ARP settings');
      const names = ['all', device()].flatMap((link) =>
        ['arp_ignore', 'arp_announce'].map((setting) => `net.ipv4.conf.${link}.${setting}`),
      );
      const readings = await Promise.all(
        names.map(async (name) => ({
          name,
          value: await network.readSetting(name),
          canWrite: await network.canWriteSetting(name),
        })),
      );
      const measured = readings
        .map(({ name, value, canWrite }) => `${name}=${value ?? 'missing'}${canWrite ? '' : ' (read-only)'}`)
        .join(', ');
      return readings.every(({ canWrite }) => canWrite)
        ? pass(measured)
        : fail(measured, 'Run the agent as root. A container needs its own writable /proc/sys/net.');
    },
  };
}

export function virtualIpConflictCheck(network: NetworkPort): JoinCheck {
  return {
    check: 'virtual-ip-conflict',
    title: 'No virtual IP is in use elsewhere',
    async run({ virtualIps, directors }): Promise<CheckFinding> {
      const { addresses } = await network.observe([]);
      const own = addresses.filter(({ device, address }) => device !== 'lo' && virtualIps.includes(address));
      const conflicts = own.map(({ address, device }) => `${address} is on this node's ${device}`);
      // With proxy ARP, the router that answers for a director also answers for its virtual IPs.
      const proxies = await Promise.all(
        directors
          .flatMap((director) => director.addresses)
          .slice(0, PROBES_AT_ONCE)
          .map(findHolder),
      );
      const allowed = new Set([
        ...directors.flatMap(({ macs }) => macs.map((mac) => mac.toLowerCase())),
        ...proxies.filter((mac) => mac !== null),
      ]);
      const probed = virtualIps.slice(0, MAX_PROBES);
      for (let at = 0; at < probed.length; at += PROBES_AT_ONCE) {
        const found = await Promise.all(probed.slice(at, at + PROBES_AT_ONCE).map((vip) => strangerOf(vip, allowed)));
        conflicts.push(...found.flatMap((measured) => measured ?? []));
      }
      if (conflicts.length > 0) {
        return fail(
          conflicts.join('; '),
          'Remove the address from the host that has it, or choose another virtual IP.',
        );
      }
      if (virtualIps.length === 0) return pass('the cluster has no virtual IP yet');
      const measured = `${probed.length} of ${virtualIps.length} virtual IPs probed, none in use by other hosts`;
      return probed.length < virtualIps.length
        ? warn(measured, 'Probe the others by hand (arping -D).')
        : pass(measured);
    },
  };

  async function findHolder(address: string): Promise<string | null> {
    const route = await network.routeTo(address);
    if (route === null || route.via !== null || route.device === 'lo') return null;
    return network.probeNeighbour(address, route.device);
  }

  async function strangerOf(virtualIp: string, allowed: ReadonlySet<string>): Promise<string | null> {
    const mac = await findHolder(virtualIp);
    return mac === null || allowed.has(mac) ? null : `${virtualIp} is in use by ${mac}`;
  }
}
