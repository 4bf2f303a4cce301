import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { type DeviceAddress, deviceOfLabel } from '#libs/net';
import { loadLibc } from '../sockets/libc.js';
import { NETLINK_ROUTE, NetlinkSocket } from '../sockets/netlink-socket.js';
import { AF_INET } from '../sockets/socket-address.js';
import { decodeAddressMessages, encodeAddressRequest, IFA, RTM_GETADDR } from './address-messages.js';
import { trackNetworkChanges } from './network-news.js';

const NO_HARDWARE = '00:00:00:00:00:00';
const NLM_F_DUMP = 0x300;
const DUMP_BYTES = 65_536;

export interface OwnAddress extends DeviceAddress {
  readonly mac: string | null;
}

const hasNetworkChanged = trackNetworkChanges();
let lastRead: readonly OwnAddress[] | undefined;

/**
 * Addresses of all devices that have a link, including loopback. The agent asks several times a second, so they are
 * only read again when the kernel has reported a change.
 */
export function ownAddresses(): OwnAddress[] {
  if (hasNetworkChanged()) lastRead = undefined;
  lastRead ??= readAddresses();
  return [...lastRead];
}

function readAddresses(): OwnAddress[] {
  const addresses = Object.entries(networkInterfaces()).flatMap(([label, entries = []]) =>
    entries.map(({ address, cidr, mac }) => ({
      device: deviceOfLabel(label),
      address,
      prefixLength: Number(cidr?.split('/')[1] ?? (address.includes(':') ? 128 : 32)),
      mac: mac === NO_HARDWARE ? null : mac,
    })),
  );
  // Node.js finds no MAC for a label that is not of the form DEVICE:SUFFIX.
  if (addresses.every(({ device, mac }) => mac !== null || device === 'lo')) return addresses;
  try {
    return resolveFreeFormLabels(addresses);
  } catch {
    // Without the C library, such a label passes for a device.
    return addresses;
  }
}

/** The device's hardware address; null when it has none, is down, or is not there. */
export const macOf = (device: string): string | null =>
  ownAddresses().find((one) => one.device === device && one.mac !== null)?.mac ?? null;

/** Whether the address is on its device now. */
export const isHeld = ({ device, address }: DeviceAddress): boolean =>
  ownAddresses().some((one) => one.device === device && one.address === address);

/** The kernel's index of a device; 0 if the device does not exist or the C library cannot be called. */
export function deviceIndexOf(device: string): number {
  try {
    return loadLibc().if_nametoindex(device);
  } catch {
    return 0;
  }
}

/** Maps the index of each device to its name. */
export function readDeviceNames(): Map<number, string> {
  const names = readFileSync('/proc/net/dev', 'utf8').match(/[^\s:]+(?=:)/g) ?? [];
  return new Map(names.map((name) => [deviceIndexOf(name), name]));
}

/** A label can be any text, such as `eth0web`. Only netlink shows which device such an address is on. */
function resolveFreeFormLabels(addresses: OwnAddress[]): OwnAddress[] {
  const libc = loadLibc();
  const isLabel = ({ device, mac }: OwnAddress): boolean => mac === null && libc.if_nametoindex(device) === 0;
  if (!addresses.some(isLabel)) return addresses;
  const nameByIndex = readDeviceNames();
  const indexByAddress = readDeviceIndexes();
  return addresses.map((one) => {
    const device = isLabel(one) ? nameByIndex.get(indexByAddress.get(one.address) ?? -1) : undefined;
    if (device === undefined) return one;
    return { ...one, device, mac: addresses.find((other) => other.device === device)?.mac ?? null };
  });
}

/** Maps each IPv4 address to the index of its device. */
function readDeviceIndexes(): Map<string, number> {
  const socket = NetlinkSocket.open(loadLibc(), NETLINK_ROUTE);
  try {
    const all = { family: AF_INET, prefixLength: 0, deviceIndex: 0, attributes: new Map<number, Uint8Array>() };
    const request = encodeAddressRequest(RTM_GETADDR, NLM_F_DUMP, all);
    socket.send(request, request.length);
    const indexes = new Map<string, number>();
    const buffer = new Uint8Array(DUMP_BYTES);
    for (let length = socket.receive(buffer); length > 0; length = socket.receive(buffer)) {
      for (const message of decodeAddressMessages(buffer.subarray(0, length))) {
        if (message !== null) indexes.set(message.attributes.get(IFA.local)?.join('.') ?? '', message.deviceIndex);
      }
    }
    return indexes;
  } finally {
    socket.close();
  }
}
