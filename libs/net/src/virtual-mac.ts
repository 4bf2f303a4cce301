import { createHash } from 'node:crypto';

/** The MAC address of a virtual router for IPv4 (RFC 9568, 7.3). */
export const virtualMacOf = (routerId: number): string => `00:00:5e:00:01:${routerId.toString(16).padStart(2, '0')}`;

/** Names the macvlan device with a virtual MAC. The port's index is used because its name may not fit, or may change. */
export const virtualMacDevice = (routerId: number, portIndex: number): string =>
  `dvmac${routerId}-${portIndex.toString(36)}`;

export const isVirtualMacDevice = (device: string): boolean => /^dvmac\d+-[0-9a-z]+$/.test(device);

/** A locally administered MAC that contains a role's IPv4 address, and is therefore unique in its network. */
export const roleMacOf = (address: string): string =>
  ['02', 'd4', ...address.split('.').map((octet) => Number(octet).toString(16).padStart(2, '0'))].join(':');

/** No VRRP router has the ID 0. */
const ROLE_DEVICE_PREFIX = 'dvmac0-';

export const roleMacDevice = (mac: string, portIndex: number): string =>
  ROLE_DEVICE_PREFIX + createHash('sha256').update(`${mac} ${portIndex}`).digest('hex').slice(0, 8);

export const isRoleMacDevice = (device: string): boolean => device.startsWith(ROLE_DEVICE_PREFIX);

/** The sysctls that a device with a virtual MAC needs before it comes up. */
export const virtualMacSettings = (device: string): Record<string, string> => ({
  // Any frame from a backup, such as a multicast listener report, would make the switch send the traffic there.
  [`net.ipv6.conf.${device}.disable_ipv6`]: '1',
  [`net.ipv4.conf.${device}.arp_ignore`]: '1',
  // Replies leave through the port. Unlike 0, the loose filter also overrides a strict one in conf.all.
  [`net.ipv4.conf.${device}.rp_filter`]: '2',
  [`net.ipv4.conf.${device}.arp_filter`]: '0',
});
