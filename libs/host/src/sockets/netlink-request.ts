import { endianness } from 'node:os';

/** From linux/netlink.h. */
export const HEADER_BYTES = 16;
export const NLM_F_REQUEST = 0x1;
export const IS_LITTLE_ENDIAN = endianness() === 'LE';

/** Returns a netlink request with its header filled in, followed by `bodyBytes` zeros. */
export function createRequest(type: number, flags: number, bodyBytes: number): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + bodyBytes);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, bytes.length, IS_LITTLE_ENDIAN);
  view.setUint16(4, type, IS_LITTLE_ENDIAN);
  view.setUint16(6, NLM_F_REQUEST | flags, IS_LITTLE_ENDIAN);
  return bytes;
}
