import { createRequest, HEADER_BYTES, IS_LITTLE_ENDIAN } from '../sockets/netlink-request.js';

/** Message types and attributes of rtnetlink(7). */
export const RTM_NEWADDR = 20;
export const RTM_DELADDR = 21;
export const RTM_GETADDR = 22;
export const IFA = { address: 1, local: 2, label: 3, cacheInfo: 6, flags: 8 } as const;

/** The size of `struct ifaddrmsg`. */
const BODY_BYTES = 8;

const aligned = (bytes: number): number => (bytes + 3) & ~3;
const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

export interface AddressMessage {
  readonly family: number;
  readonly prefixLength: number;
  readonly deviceIndex: number;
  readonly attributes: ReadonlyMap<number, Uint8Array>;
}

export function encodeAddressRequest(type: number, flags: number, message: AddressMessage): Uint8Array {
  const attributeBytes = [...message.attributes.values()].reduce((sum, value) => sum + aligned(4 + value.length), 0);
  const bytes = createRequest(type, flags, BODY_BYTES + attributeBytes);
  const view = viewOf(bytes);
  bytes.set([message.family, message.prefixLength], HEADER_BYTES);
  view.setUint32(HEADER_BYTES + 4, message.deviceIndex, IS_LITTLE_ENDIAN);
  let offset = HEADER_BYTES + BODY_BYTES;
  for (const [attribute, value] of message.attributes) {
    view.setUint16(offset, 4 + value.length, IS_LITTLE_ENDIAN);
    view.setUint16(offset + 2, attribute, IS_LITTLE_ENDIAN);
    bytes.set(value, offset + 4);
    offset += aligned(4 + value.length);
  }
  return bytes;
}

/** Decodes a datagram from the kernel. Every message of another type becomes null. */
export function decodeAddressMessages(datagram: Uint8Array, type = RTM_NEWADDR): (AddressMessage | null)[] {
  const view = viewOf(datagram);
  const messages: (AddressMessage | null)[] = [];
  for (let offset = 0; offset + HEADER_BYTES <= datagram.length;) {
    const length = Math.max(HEADER_BYTES, view.getUint32(offset, IS_LITTLE_ENDIAN));
    const isAddress = view.getUint16(offset + 4, IS_LITTLE_ENDIAN) === type;
    messages.push(isAddress ? decodeBody(datagram.subarray(offset + HEADER_BYTES, offset + length)) : null);
    offset += aligned(length);
  }
  return messages;
}

function decodeBody(body: Uint8Array): AddressMessage {
  const view = viewOf(body);
  const attributes = new Map<number, Uint8Array>();
  for (let offset = BODY_BYTES; offset + 4 <= body.length;) {
    const length = Math.max(4, view.getUint16(offset, IS_LITTLE_ENDIAN));
    attributes.set(view.getUint16(offset + 2, IS_LITTLE_ENDIAN), body.slice(offset + 4, offset + length));
    offset += aligned(length);
  }
  return {
    family: view.getUint8(0),
    prefixLength: view.getUint8(1),
    deviceIndex: view.getUint32(4, IS_LITTLE_ENDIAN),
    attributes,
  };
}
