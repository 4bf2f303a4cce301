import type { PeerSession } from 'smpp';

/** The fields of submit_sm and deliver_sm in their order (SMPP 3.4, section 4.4.1). Strings end with a zero octet. */
const FIELDS = {
  serviceType: '',
  sourceTon: 5,
  sourceNpi: 0,
  source: 'Shop',
  destinationTon: 1,
  destinationNpi: 1,
  destination: '447700900123',
  esmClass: 0,
  protocolId: 0,
  priority: 0,
  schedule: '',
  validity: '',
  registeredDelivery: 0,
  replace: 0,
  dataCoding: 0,
  predefined: 0,
};
const COMMANDS = { submit_sm: 4, deliver_sm: 5 };

/** A message octet by octet, without the conversions of any SMPP library. `content` and `tlvs` are hexadecimal. */
export type RawMessage = typeof FIELDS & { content: string; tlvs: string };

export const hex = (text: string): string => Buffer.from(text, 'latin1').toString('hex');
export const ucs2 = (text: string): string => Buffer.from(text, 'utf16le').swap16().toString('hex');

let sequence = 1_000_000;

/** Returns the status of the response. */
export function sendRaw(
  session: PeerSession,
  command: keyof typeof COMMANDS,
  message: Partial<RawMessage>,
): Promise<number> {
  const { content = hex('Hello'), tlvs = '', ...fields } = { ...FIELDS, ...message };
  const pdu = Buffer.concat([
    Buffer.alloc(16),
    ...Object.values(fields).map((value) => (typeof value === 'string' ? Buffer.from(`${value}\0`) : Buffer.of(value))),
    Buffer.of(content.length / 2),
    Buffer.from(content + tlvs, 'hex'),
  ]);
  sequence += 1;
  for (const [index, word] of [pdu.length, COMMANDS[command], 0, sequence].entries())
    pdu.writeUInt32BE(word, 4 * index);
  session.socket.write(pdu);
  return new Promise((resolve) => session.once(`${command}_resp`, (answer) => resolve(answer.command_status)));
}

export const readSubmissions = (pdus: readonly Buffer[]): RawMessage[] =>
  pdus.filter((pdu) => pdu.readUInt32BE(4) === COMMANDS.submit_sm).map(readMessage);

function readMessage(pdu: Buffer): RawMessage {
  const fields: Record<string, string | number> = {};
  let at = 16;
  for (const [name, example] of Object.entries(FIELDS)) {
    const last = typeof example === 'string' ? pdu.indexOf(0, at) : at;
    fields[name] = typeof example === 'string' ? pdu.toString('latin1', at, last) : pdu.readUInt8(at);
    at = last + 1;
  }
  const end = at + 1 + pdu.readUInt8(at);
  return { ...FIELDS, ...fields, content: pdu.toString('hex', at + 1, end), tlvs: pdu.toString('hex', end) };
}
