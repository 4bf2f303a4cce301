import { HEADER_BYTES, IS_LITTLE_ENDIAN } from '../network/address-messages.js';
import { loadLibc } from '../sockets/libc.js';
import { NetlinkSocket } from '../sockets/netlink-socket.js';

/** From linux/netlink.h and linux/netfilter/nf_tables.h. A message's type begins with its subsystem. */
const NETLINK_NETFILTER = 12;
const NLM_F_REQUEST = 0x1;
const NFT_MSG_NEWGEN = 0x0a_0f;
const NFT_MSG_GETGEN = 0x0a_10;
/** A message has a `struct nfgenmsg` after its header. In the reply, the first attribute is the generation. */
const REQUEST_BYTES = HEADER_BYTES + 4;
const GENERATION_OFFSET = REQUEST_BYTES + 4;

let socket: NetlinkSocket | undefined;
let ignoredCount = 0;

/** Returns the number that nftables raises by one with every transaction, whichever program makes it. */
function readGeneration(): number {
  socket ??= NetlinkSocket.open(loadLibc(), NETLINK_NETFILTER);
  const message = new Uint8Array(128);
  const view = new DataView(message.buffer);
  view.setUint32(0, REQUEST_BYTES, IS_LITTLE_ENDIAN);
  view.setUint16(4, NFT_MSG_GETGEN, IS_LITTLE_ENDIAN);
  view.setUint16(6, NLM_F_REQUEST, IS_LITTLE_ENDIAN);
  socket.send(message, REQUEST_BYTES);
  socket.receive(message);
  if (view.getUint16(4, IS_LITTLE_ENDIAN) !== NFT_MSG_NEWGEN)
    throw new Error('nftables did not report its generation.');
  return view.getUint32(GENERATION_OFFSET);
}

/** Keeps the transaction that this process has just made from counting as a change in `trackRulesetChanges`. */
export function ignoreLastTransaction(): void {
  ignoredCount += 1;
}

/** Returns a function that says whether the ruleset has changed since its last call. An error counts as a change. */
export function trackRulesetChanges(): () => boolean {
  let count = Number.NaN;
  return () => {
    const former = count;
    try {
      count = readGeneration() - ignoredCount;
    } catch {
      count = Number.NaN;
    }
    return count !== former;
  };
}
