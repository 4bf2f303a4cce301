import { readdir, readFile, readlink } from 'node:fs/promises';
import { canonicalAddress } from '#libs/domain';
import ipaddr from 'ipaddr.js';
import { listUnitPids } from '../processes/unit-process.js';
import { loadLibc } from '../sockets/libc.js';
import { NETLINK_ROUTE, NetlinkSocket } from '../sockets/netlink-socket.js';
import { IS_LITTLE_ENDIAN } from '../sockets/netlink-request.js';
import { decodeAddressMessages, IFA, RTM_DELADDR } from './address-messages.js';
import { readDeviceNames } from './own-devices.js';

/** RTMGRP_IPV4_IFADDR and RTMGRP_IPV6_IFADDR. */
const GROUPS = 0x10 | 0x100;
const BUFFER_BYTES = 4096;
/** The offset of `nlmsg_pid` in a message. */
const SENDER_OFFSET = 12;
const NETWORK_MANAGERS = ['systemd-networkd', 'NetworkManager'];

export interface AddressRemoval {
  readonly device: string;
  readonly address: string;
  /** The netlink port that asked for the removal. The kernel reports 0 for IPv6, and for an address that expired. */
  readonly senderPort: number;
}

/** Collects the kernel's notifications of removed addresses, also of those that were added again at once. */
export class AddressRemovals {
  private readonly buffer = new Uint8Array(BUFFER_BYTES);
  private socket: NetlinkSocket | null = null;

  /** Returns the removals since the last call. */
  read(): AddressRemoval[] {
    const removals: AddressRemoval[] = [];
    try {
      this.socket ??= NetlinkSocket.open(loadLibc(), NETLINK_ROUTE, GROUPS);
      for (let length = this.socket.receive(this.buffer); length > 0; length = this.socket.receive(this.buffer)) {
        // Each notification is a datagram of its own.
        const [message = null] = decodeAddressMessages(this.buffer.subarray(0, length), RTM_DELADDR);
        if (message === null) continue;
        const bytes = message.attributes.get(IFA.local) ?? message.attributes.get(IFA.address);
        const device = readDeviceNames().get(message.deviceIndex);
        if (bytes === undefined || device === undefined) continue;
        const address = canonicalAddress(ipaddr.fromByteArray([...bytes]).toString());
        const senderPort = new DataView(this.buffer.buffer).getUint32(SENDER_OFFSET, IS_LITTLE_ENDIAN);
        removals.push({ device, address, senderPort });
      }
    } catch {
      // Without the C library, or after an overflow of the socket, only the periodic checks notice a removal.
    }
    return removals;
  }

  /** Names the network manager that owns a netlink port, or returns null. */
  async findNetworkManager(senderPort: number): Promise<string | null> {
    const senders = (await readFile('/proc/net/netlink', 'utf8'))
      .split('\n')
      .map((row) => row.trim().split(/\s+/))
      .filter(([, protocol, port]) => Number(protocol) === NETLINK_ROUTE && Number(port) === senderPort)
      .map((columns) => `socket:[${columns.at(-1) ?? ''}]`);
    for (const name of NETWORK_MANAGERS) {
      if ((await listOpenFiles(`${name}.service`)).some((file) => senders.includes(file))) return name;
    }
    return null;
  }

  close(): void {
    this.socket?.close();
    this.socket = null;
  }
}

async function listOpenFiles(unit: string): Promise<string[]> {
  const files: string[] = [];
  for (const pid of await listUnitPids(unit)) {
    for (const fd of await readdir(`/proc/${pid}/fd`).catch(() => []))
      files.push(await readlink(`/proc/${pid}/fd/${fd}`).catch(() => ''));
  }
  return files;
}
