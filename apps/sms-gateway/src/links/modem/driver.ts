import type { OutgoingMessage } from '../transport.js';
import type { ReceivedPdu } from './tpdu.js';

/** Resolves when the PDU is stored in the journal. Only then is it deleted from the SIM or the inbox. */
export type OnPdu = (pdu: ReceivedPdu) => Promise<void>;

/** Null stands for what the modem does not report. */
export interface Reception {
  readonly signalDbm: number | null;
  readonly network: string | null;
}

/** Controls a modem whose SIM is unlocked, until an error occurs. */
export interface Driver {
  /** Resolves with the reason when the driver has stopped. */
  readonly ended: Promise<string>;
  readonly reception?: Reception;
  /**
   * Yields the network's reference for each part once it is sent. Throws ModemFault or ModemSilent. Any other error
   * means that the part was not sent.
   */
  submit(message: OutgoingMessage, skippedParts: number): AsyncIterable<number | null>;
  close(): void;
}
