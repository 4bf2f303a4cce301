import { STATUS } from './statuses.js';

/** What is wrong with a PDU, with the status that its sender is told. */
export class PduFault extends Error {
  override readonly name = 'PduFault';

  constructor(
    message: string,
    readonly status: number,
  ) {
    super(message);
  }
}

/** Reads the parts of one PDU in turn. Nothing is read past its end. */
export class ByteReader {
  constructor(
    private readonly bytes: Buffer,
    private at: number,
    private readonly end: number,
  ) {}

  get left(): number {
    return this.end - this.at;
  }

  int1(): number {
    const value = this.bytes[this.at];
    if (value === undefined || this.at >= this.end) throw ended();
    this.at += 1;
    return value;
  }

  int2(): number {
    if (this.left < 2) throw ended();
    this.at += 2;
    return this.bytes.readUInt16BE(this.at - 2);
  }

  int4(): number {
    if (this.left < 4) throw ended();
    this.at += 4;
    return this.bytes.readUInt32BE(this.at - 4);
  }

  text(): string {
    const { bytes, at: from } = this;
    // Texts are short: to call for each of them costs more than to look.
    let end = from;
    while (end < this.end && bytes[end] !== 0) end += 1;
    if (end >= this.end) throw ended();
    this.at = end + 1;
    return end === from ? '' : bytes.toString('latin1', from, end);
  }

  /** A copy, so that a short message does not keep all that came with it. */
  octets(length: number): Buffer {
    if (this.left < length) throw ended();
    const copy = Buffer.allocUnsafe(length);
    this.bytes.copy(copy, 0, this.at, this.at + length);
    this.at += length;
    return copy;
  }
}

const ended = (): PduFault => new PduFault('the PDU ends in the middle of a field', STATUS.invalidCommandLength);
