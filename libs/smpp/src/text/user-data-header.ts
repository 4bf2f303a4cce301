/** Which part of a longer message this is. */
export interface Part {
  /** The same in all parts of a message from one sender to one receiver. */
  readonly reference: number;
  readonly total: number;
  /** Counted from 1. */
  readonly number: number;
}

/** The bit of `esm_class` that says that the message begins with a user data header (SMPP 3.4, section 5.2.12). */
export const HAS_HEADER = 0x40;
/** The bit that asks for a reply through the same SMSC. */
export const REPLY_PATH = 0x80;
/** The size of a header that has only the concatenation element, including its length octet. */
export const PART_HEADER_BYTES = 6;
const [CONCATENATED_8, CONCATENATED_16] = [0x00, 0x08];

/** Builds the concatenation header of a part (3GPP TS 23.040, section 9.2.3.24.1). */
export const partHeader = ({ reference, total, number }: Part): Buffer =>
  Buffer.from([PART_HEADER_BYTES - 1, CONCATENATED_8, 3, reference & 0xff, total, number]);

/**
 * Splits user data into its header and its text. If the header would be longer than the data, all of it is treated as
 * text.
 */
export function readHeader(octets: Uint8Array): {
  readonly part: Part | null;
  readonly rest: Uint8Array;
  readonly otherElements?: Buffer;
} {
  const end = (octets[0] ?? 0) + 1;
  if (end > octets.length) return { part: null, rest: octets };
  const header = Buffer.from(octets.subarray(1, end));
  const others: Buffer[] = [];
  let part: Part | null = null;
  for (let at = 0; at + 2 <= header.length; at += 2 + (header[at + 1] ?? 0)) {
    const [element = 0, length = 0] = header.subarray(at, at + 2);
    const value = header.subarray(at + 2, at + 2 + length);
    if (value.length < length) break;
    if (element === CONCATENATED_8 && length === 3) part = partOf(value[0] ?? 0, value[1], value[2]);
    if (element === CONCATENATED_16 && length === 4) part = partOf(value.readUInt16BE(0), value[2], value[3]);
    if (element !== CONCATENATED_8 && element !== CONCATENATED_16) others.push(header.subarray(at, at + 2 + length));
  }
  return { part, rest: octets.subarray(end), ...(others.length > 0 ? { otherElements: Buffer.concat(others) } : {}) };
}

/** Returns null for a part number of 0 or above the total, which section 9.2.3.24.1 says to ignore. */
export const partOf = (reference: number, total = 0, number = 0): Part | null =>
  number === 0 || number > total ? null : { reference, total, number };
