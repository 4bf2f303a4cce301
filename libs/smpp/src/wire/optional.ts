import { STATUS } from './statuses.js';
import { PduFault, type ByteReader } from './byte-reader.js';
import type { ByteWriter } from './byte-writer.js';

/**
 * The optional parameters of SMPP 3.4, section 5.3.2, and those of SMPP 5.0 that peers send. Each has its tag and its
 * type, which is the size in octets for an integer.
 */
export const PARAMETERS = {
  destinationSubunit: [0x0005, 1],
  destinationNetwork: [0x0006, 1],
  destinationBearer: [0x0007, 1],
  destinationTelematicsId: [0x0008, 2],
  sourceSubunit: [0x000d, 1],
  sourceNetwork: [0x000e, 1],
  sourceBearer: [0x000f, 1],
  sourceTelematicsId: [0x0010, 1],
  qosTimeToLive: [0x0017, 4],
  payloadType: [0x0019, 1],
  additionalStatusText: [0x001d, 'text'],
  receiptedMessageId: [0x001e, 'text'],
  messageWaitingFacilities: [0x0030, 1],
  privacy: [0x0201, 1],
  sourceSubaddress: [0x0202, 'octets'],
  destinationSubaddress: [0x0203, 'octets'],
  userMessageReference: [0x0204, 2],
  userResponseCode: [0x0205, 1],
  sourcePort: [0x020a, 2],
  destinationPort: [0x020b, 2],
  sarReference: [0x020c, 2],
  language: [0x020d, 1],
  sarTotal: [0x020e, 1],
  sarNumber: [0x020f, 1],
  interfaceVersion: [0x0210, 1],
  callbackPresentation: [0x0302, 1],
  callbackTag: [0x0303, 'octets'],
  numberOfMessages: [0x0304, 1],
  callbackNumber: [0x0381, 'octets'],
  dpfResult: [0x0420, 1],
  setDpf: [0x0421, 1],
  availability: [0x0422, 1],
  networkErrorCode: [0x0423, 'octets'],
  messagePayload: [0x0424, 'octets'],
  deliveryFailureReason: [0x0425, 1],
  moreMessages: [0x0426, 1],
  messageState: [0x0427, 1],
  congestionState: [0x0428, 1],
  ussdOperation: [0x0501, 1],
  displayTime: [0x1201, 1],
  smsSignal: [0x1203, 2],
  validityOfHandset: [0x1204, 1],
  alertOnDelivery: [0x130c, 'octets'],
  itsReplyType: [0x1380, 1],
  itsSession: [0x1383, 2],
} as const;

type Name = keyof typeof PARAMETERS;
type Form = (typeof PARAMETERS)[Name][1];
type Value<Of extends Form> = Of extends 'text' ? string : Of extends 'octets' ? Uint8Array : number;

/** Optional parameters by name. Vendor-specific parameters are in `others`, by tag. */
export type Optional = { readonly [Parameter in Name]?: Value<(typeof PARAMETERS)[Parameter][1]> } & {
  readonly others?: ReadonlyMap<number, Uint8Array>;
};

const BY_TAG = new Map<number, readonly [Name, Form]>(
  Object.entries(PARAMETERS).map(([name, [tag, form]]) => [tag, [name as Name, form]]),
);
export const NO_OPTIONAL: Optional = {};

export function writeOptional(writer: ByteWriter, optional: Optional): void {
  for (const name in optional) {
    if (name === 'others') continue;
    const value = optional[name as Name];
    if (value === undefined) continue;
    const [tag, form] = PARAMETERS[name as Name];
    writer.int2(tag);
    const place = writer.length;
    writer.int2(0);
    if (typeof value === 'string') writer.text(value);
    else if (typeof value !== 'number') writer.octets(value);
    else if (form === 1) writer.int1(value);
    else if (form === 2) writer.int2(value);
    else writer.int4(value);
    writer.int2At(place, writer.length - place - 2);
  }
  for (const [tag, octets] of optional.others ?? []) {
    writer.int2(tag);
    writer.int2(octets.length);
    writer.octets(octets);
  }
}

/** Lists the parameters by tag, each with the octets of its value. */
export function listOptional({ others, ...known }: Optional): [number, Uint8Array][] {
  const named = Object.entries(known).map(([name, value]): [number, Uint8Array] => {
    const [tag, form] = PARAMETERS[name as Name];
    if (typeof value !== 'number')
      return [tag, typeof value === 'string' ? Buffer.from(`${value}\0`, 'latin1') : value];
    const octets = Buffer.alloc(4);
    octets.writeUInt32BE(value);
    return [tag, octets.subarray(4 - Number(form))];
  });
  return [...named, ...(others ?? [])];
}

export function readOptional(reader: ByteReader): Optional {
  if (reader.left === 0) return NO_OPTIONAL;
  const known: Partial<Record<Name, number | string | Uint8Array>> = {};
  const others = new Map<number, Uint8Array>();
  while (reader.left > 0) {
    if (reader.left < 4) {
      // Some peers end the message with a NUL, as if it were a C string.
      if (reader.octets(reader.left).every((octet) => octet === 0)) break;
      throw cut();
    }
    const tag = reader.int2();
    const length = reader.int2();
    if (reader.left < length) throw cut();
    const octets = reader.octets(length);
    const parameter = BY_TAG.get(tag);
    if (parameter === undefined) others.set(tag, octets);
    else known[parameter[0]] = valueOf(octets, parameter[1]);
  }
  return (others.size === 0 ? known : { ...known, others }) as Optional;
}

/**
 * Lenient, because peers send integers with too few or too many octets, and strings with or without the closing NUL.
 */
function valueOf(octets: Buffer, form: Form): number | string | Uint8Array {
  if (form === 'octets') return octets;
  if (form === 'text') {
    const end = octets.indexOf(0);
    return octets.toString('latin1', 0, end === -1 ? octets.length : end);
  }
  return octets.length === 0 ? 0 : octets.readUIntBE(Math.max(0, octets.length - 4), Math.min(4, octets.length));
}

const cut = (): PduFault =>
  new PduFault('an optional parameter is longer than its PDU', STATUS.invalidOptionalParameters);
