import { commandNamed, COMMANDS, isResponse, type CommandName } from './commands.js';
import { STATUS } from './statuses.js';
import { ByteReader, PduFault } from './byte-reader.js';
import { ByteWriter } from './byte-writer.js';
import { codecOf, emptyBody } from './bodies.js';
import type { Body } from './layouts.js';
import { NO_OPTIONAL, type Optional, readOptional, writeOptional } from './optional.js';

export const PDU_HEADER_BYTES = 16;

export interface PduHeader {
  /** Of the whole PDU, header included. */
  readonly length: number;
  readonly command: number;
  readonly status: number;
  readonly sequence: number;
}

/** One message of SMPP. */
export interface Pdu<Name extends CommandName = CommandName> {
  readonly command: Name;
  readonly status: number;
  readonly sequence: number;
  readonly body: Body<Name>;
  readonly optional: Optional;
}

/** Each command with its own fields, so that `command` tells which `body` it is. */
export type AnyPdu = { readonly [Name in CommandName]: Pdu<Name> }[CommandName];

export type PduOf<Name extends CommandName> = Extract<AnyPdu, { readonly command: Name }>;

/** What is to be sent; mandatory parameters that are absent are written as 0 or empty. */
export interface OutgoingPdu<Name extends CommandName = CommandName> {
  readonly command: Name;
  readonly sequence: number;
  readonly status?: number | undefined;
  readonly body?: Partial<Body<Name>> | undefined;
  readonly optional?: Optional | undefined;
}

/** Writes a PDU behind those that are there; of one that cannot be written nothing stays. */
export function writePdu<Name extends CommandName>(
  writer: ByteWriter,
  pdu: Omit<OutgoingPdu<Name>, 'sequence'>,
  sequence: number,
): void {
  const place = writer.length;
  try {
    writer.int4(0);
    writer.int4(COMMANDS[pdu.command]);
    writer.int4(pdu.status ?? 0);
    writer.int4(sequence);
    codecOf(pdu.command).write(writer, pdu.body ?? {});
    if (pdu.optional !== undefined) writeOptional(writer, pdu.optional);
  } catch (error) {
    writer.cut(place);
    throw error;
  }
  writer.int4At(place, writer.length - place);
}

export function encodePdu<Name extends CommandName>(pdu: OutgoingPdu<Name>): Buffer {
  const writer = new ByteWriter();
  writePdu(writer, pdu, pdu.sequence);
  return writer.take();
}

export function decodeHeader(bytes: Buffer, from = 0): PduHeader {
  return {
    length: bytes.readUInt32BE(from),
    command: bytes.readUInt32BE(from + 4),
    status: bytes.readUInt32BE(from + 8),
    sequence: bytes.readUInt32BE(from + 12),
  };
}

/** Reads one whole PDU; throws `PduFault` with what its sender is to be told. */
export function decodePdu(bytes: Buffer, from = 0, to = bytes.length): AnyPdu {
  const { command: id, status, sequence } = decodeHeader(bytes, from);
  const command = commandNamed(id);
  if (command === undefined) {
    throw new PduFault(`the command 0x${id.toString(16).padStart(8, '0')} is not known`, STATUS.invalidCommand);
  }
  const reader = new ByteReader(bytes, from + PDU_HEADER_BYTES, to);
  // An answer that refuses has no body (section 4.4.2), and many peers leave empty ones out.
  const body = reader.left === 0 && isResponse(id) ? emptyBody(command) : codecOf(command).read(reader);
  const optional = reader.left === 0 ? NO_OPTIONAL : readOptional(reader);
  return { command, status, sequence, body, optional } as AnyPdu;
}
