import { loadLibc } from '../sockets/libc.js';
import { createRequest, HEADER_BYTES, IS_LITTLE_ENDIAN } from '../sockets/netlink-request.js';
import { NetlinkSocket } from '../sockets/netlink-socket.js';

/** From linux/netlink.h and linux/netfilter/nf_tables.h. A message's type begins with its subsystem. */
const NETLINK_NETFILTER = 12;
const NFT_MSG_NEWGEN = 0x0a_0f;
const NFT_MSG_GETGEN = 0x0a_10;
/** A message has a `struct nfgenmsg` after its header. In the reply, the first attribute is the generation. */
const BODY_BYTES = 4;
const GENERATION_OFFSET = HEADER_BYTES + BODY_BYTES + 4;

let socket: NetlinkSocket | undefined;
let ignoredCount = 0;

/** Returns the number that nftables raises by one with every transaction, whichever program makes it. */
function readGeneration(): number {
  socket ??= NetlinkSocket.open(loadLibc(), NETLINK_NETFILTER);
  const request = createRequest(NFT_MSG_GETGEN, 0, BODY_BYTES);
  socket.send(request, request.length);
  const reply = new Uint8Array(128);
  socket.receive(reply);
  const view = new DataView(reply.buffer);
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
