export { AdaptiveWindow } from './session/adaptive-window.js';
export { RequestFault, UnwritableRequest } from './session/pending.js';
export { LONGEST_PDU, Session, type Incoming, type SessionOptions } from './session/session.js';
export {
  alphabetOf,
  BINARY_CODING,
  DATA_CODING,
  dataCodingFor,
  describeBinary,
  FLASH_CODING,
  messageClassOf,
  decodeText,
  encodeText,
  isGsm7,
  isSeptets,
  readText,
  type Encoding,
} from './text/encoding.js';
export { readContent, type Payload } from './text/reassembly.js';
export { idForms, isMarkedAsReceipt, receiptOf, receiptTextOf, type Receipt } from './text/receipt.js';
export { MOST_PARTS, segmentText, simplify, userDataOf, type SegmentedText } from './text/segments.js';
export { gapBehind, pack, packWithPadding, unpack } from './text/septets.js';
export {
  HAS_HEADER,
  type Part,
  partHeader,
  partOf,
  readHeader,
  readShifts,
  removeShifts,
  REPLY_PATH,
  type Shifts,
} from './text/user-data-header.js';
export { COMMANDS, type CommandName, type RequestName } from './wire/commands.js';
export { PduFault } from './wire/byte-reader.js';
export type { Address } from './wire/fields.js';
export type { Body } from './wire/layouts.js';
export { listOptional, NO_OPTIONAL, type Optional, PARAMETERS } from './wire/optional.js';
export {
  decodeHeader,
  decodePdu,
  encodePdu,
  PDU_HEADER_BYTES,
  type AnyPdu,
  type OutgoingPdu,
  type Pdu,
  type PduOf,
} from './wire/pdu.js';
export { STATUS, statusClass, statusText } from './wire/statuses.js';
