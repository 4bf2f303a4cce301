/** The statuses that the code acts on (SMPP 3.4, section 5.1.3). */
export const STATUS = {
  ok: 0x00,
  invalidMessageLength: 0x01,
  invalidCommandLength: 0x02,
  invalidCommand: 0x03,
  invalidBindStatus: 0x04,
  alreadyBound: 0x05,
  systemError: 0x08,
  invalidSource: 0x0a,
  invalidDestination: 0x0b,
  bindFailed: 0x0d,
  invalidPassword: 0x0e,
  invalidSystemId: 0x0f,
  queueFull: 0x14,
  submitFailed: 0x45,
  throttled: 0x58,
  invalidPriority: 0x06,
  invalidServiceType: 0x15,
  invalidEsmClass: 0x43,
  invalidSchedule: 0x61,
  invalidValidity: 0x62,
  invalidPredefinedMessage: 0x63,
  invalidOptionalParameters: 0xc0,
  invalidParameterLength: 0xc2,
  missingParameter: 0xc3,
  /** From SMPP 5.0, because 3.4 has no status for it. */
  invalidDataCoding: 0x104,
} as const;

const TEXTS: Readonly<Record<number, string>> = {
  0x00: 'no error',
  0x01: 'message length is invalid',
  0x02: 'command length is invalid',
  0x03: 'command is not known',
  0x04: 'wrong state for this command',
  0x05: 'already bound',
  0x06: 'priority flag is invalid',
  0x07: 'registered delivery flag is invalid',
  0x08: 'system error',
  0x0a: 'source address is invalid',
  0x0b: 'destination address is invalid',
  0x0c: 'message id is invalid',
  0x0d: 'bind failed',
  0x0e: 'wrong password',
  0x0f: 'wrong system id',
  0x11: 'message could not be cancelled',
  0x13: 'message could not be replaced',
  0x14: 'queue is full',
  0x15: 'service type is invalid',
  0x33: 'number of destinations is invalid',
  0x34: 'name of the distribution list is invalid',
  0x40: 'destination flag is invalid',
  0x42: 'submit with replace is not supported here',
  0x43: 'esm_class is invalid',
  0x44: 'cannot submit to a distribution list',
  0x45: 'submit failed',
  0x48: 'type of number of the source is invalid',
  0x49: 'numbering plan of the source is invalid',
  0x50: 'type of number of the destination is invalid',
  0x51: 'numbering plan of the destination is invalid',
  0x53: 'system type is invalid',
  0x54: 'replace_if_present flag is invalid',
  0x55: 'number of messages is invalid',
  0x58: 'throttled',
  0x61: 'time of the delivery is invalid',
  0x62: 'validity period is invalid',
  0x63: 'id of the predefined message is invalid',
  0x64: 'receiver has a temporary error',
  0x65: 'receiver has a permanent error',
  0x66: 'receiver refuses the message',
  0x67: 'message could not be queried',
  0xc0: 'optional part of the PDU is invalid',
  0xc1: 'optional parameter is not allowed',
  0xc2: 'length of a parameter is invalid',
  0xc3: 'an expected optional parameter is missing',
  0xc4: 'value of an optional parameter is invalid',
  0xfe: 'delivery failed',
  0xff: 'unknown error',
};

/** Returns the description of a command_status. */
export const statusText = (status: number): string =>
  TEXTS[status] ?? `command_status 0x${status.toString(16).padStart(8, '0')}`;

const TEMPORARY: ReadonlySet<number> = new Set([0x04, 0x08, 0x0d, 0x45, 0x64, 0xfe, 0xff]);

/**
 * Classifies a status. `throttled` means that the peer wants fewer messages, `temporary` that the message may succeed
 * later or on another link, and `permanent` that it never will. The meaning of vendor-specific codes (from 0x400 on) is
 * unknown, so they count as temporary.
 */
export function statusClass(status: number): 'ok' | 'throttled' | 'temporary' | 'permanent' {
  if (status === STATUS.ok) return 'ok';
  if (status === STATUS.throttled || status === STATUS.queueFull) return 'throttled';
  return TEMPORARY.has(status) || status >= 0x400 || TEXTS[status] === undefined ? 'temporary' : 'permanent';
}
