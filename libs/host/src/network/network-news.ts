import { NETLINK_ROUTE, NetlinkSocket } from '../sockets/netlink-socket.js';
import { type Libc, loadLibc } from '../sockets/libc.js';
import { type AddressMessage, decodeAddressMessages, IFA } from './address-messages.js';

/**
 * The RTMGRP_ groups from linux/rtnetlink.h for links, addresses, routes and rules of both families. IPv6 rules are
 * group 19, which has no such name.
 */
const GROUPS = 0x1 | 0x10 | 0x40 | 0x80 | 0x100 | 0x400 | (1 << 18);
const BUFFER_BYTES = 65_536;

const keyOf = ({ deviceIndex, prefixLength, attributes }: AddressMessage): string =>
  `${deviceIndex} ${(attributes.get(IFA.local) ?? attributes.get(IFA.address))?.join('.') ?? ''}/${prefixLength}`;

/**
 * Detects changes to links, addresses, routes and rules. The kernel sends its notification while it makes the change;
 * see rtnetlink(7).
 */
export class NetworkNews {
  private readonly buffer = new Uint8Array(BUFFER_BYTES);
  /** The addresses that were reported since the last other change. Another report of one only renews its lifetime. */
  private readonly knownAddresses = new Set<string>();

  private constructor(private readonly socket: NetlinkSocket) {}

  static open(libc: Libc): NetworkNews {
    return new NetworkNews(NetlinkSocket.open(libc, NETLINK_ROUTE, GROUPS));
  }

  /** Whether anything has changed since the last call. An overflow of the socket buffer also counts as a change. */
  hasChanged(): boolean {
    let isChanged = false;
    try {
      for (let length = this.socket.receive(this.buffer); length > 0; length = this.socket.receive(this.buffer)) {
        for (const message of decodeAddressMessages(this.buffer.subarray(0, length))) {
          if (this.recordMessage(message)) isChanged = true;
        }
      }
    } catch {
      this.knownAddresses.clear();
      isChanged = true;
    }
    return isChanged;
  }

  /** Returns whether the message reports a change. */
  private recordMessage(message: AddressMessage | null): boolean {
    if (message === null) {
      this.knownAddresses.clear();
      return true;
    }
    const key = keyOf(message);
    const isNew = !this.knownAddresses.has(key);
    this.knownAddresses.add(key);
    return isNew;
  }
}

function openOrNull(): NetworkNews | null {
  try {
    return NetworkNews.open(loadLibc());
  } catch {
    return null;
  }
}

/** Returns a function that says whether the network has changed since its last call. Without notifications, it always has. */
export function trackNetworkChanges(): () => boolean {
  let news: NetworkNews | null | undefined;
  return () => {
    if (news === undefined) news = openOrNull();
    return news?.hasChanged() ?? true;
  };
}
