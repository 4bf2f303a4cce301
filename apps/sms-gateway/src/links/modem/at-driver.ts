import { oneLine } from '../../shared/one-line.js';
import type { OutgoingMessage } from '../transport.js';
import { AtLine, ModemFault } from './at-line.js';
import type { Driver, OnPdu, Reception } from './driver.js';
import { readPdu, submitPdus } from './tpdu.js';

/** The SIM refused the PIN. Three wrong PINs lock a SIM. */
export class WrongPin extends Error {}

const POLL_MS = 20_000;
/** At home or roaming, also "for SMS only" and "without voice fallback" (3GPP TS 27.007, section 7.2). */
const REGISTERED = /REG: ?\d+, ?0*(1|5|6|7|9|10)\b/;
/** Incoming messages stay on the SIM until they are durable. Reports are passed on at once, stored, or else not given. */
const INDICATIONS = [1, 2, 0].flatMap((reports) => [2, 1, 3].map((mode) => `AT+CNMI=${mode},1,0,${reports},0`));
const BEST_SIGNAL = 31;
/** The error code for a busy SIM (3GPP TS 27.007, section 9.2.1). */
const SIM_BUSY = 14;

/** The built-in driver, which uses AT commands in PDU mode. */
export class AtDriver implements Driver {
  readonly ended: Promise<string>;
  reception: Reception = { signalDbm: null, network: null };
  private readonly line: AtLine;
  /** The SIM storage indexes whose messages are being stored in the journal. */
  private readonly storingIndexes = new Set<string>();
  private isListening = false;

  constructor(
    path: string,
    private readonly onPdu: OnPdu,
  ) {
    const { promise, resolve: onEnd } = Promise.withResolvers<string>();
    this.ended = promise;
    this.line = new AtLine(path, {
      onUnsolicited: (news, data) => void this.handleUnsolicited(news, data).catch(() => undefined),
      onEnd,
    });
  }

  /**
   * Unlocks the SIM and checks that it is registered in a network. Returns its phone number, or an empty string if the
   * SIM does not know it.
   */
  async unlock(pin: string | null): Promise<string> {
    const { line } = this;
    await line.execute('ATE0');
    await line.execute('AT+CMEE=1');
    const state = (await line.execute('AT+CPIN?')).join(' ');
    if (state.includes('SIM PIN')) {
      if (pin === null) throw new Error('the SIM requires a PIN: configure the correct PIN in the link');
      await line.execute(`AT+CPIN="${pin.replace(/\D/g, '')}"`).catch((error: unknown) => {
        throw error instanceof ModemFault && error.code !== SIM_BUSY ? new WrongPin('the SIM refused the PIN') : error;
      });
    } else if (!state.includes('READY')) throw new Error(`the SIM cannot be used: ${state.replace('+CPIN: ', '')}`);
    if (!(await this.isRegistered())) throw new Error('the modem is not registered in a network yet');
    const own = await line.execute('AT+CNUM').catch(() => []);
    return /"\+?(\d+)"/.exec(own.join(' '))?.[1] ?? '';
  }

  async listen(): Promise<void> {
    await this.line.execute('AT+CMGF=0');
    // A modem that accepts none of these can still send, and is polled for incoming messages.
    for (const command of INDICATIONS) if ((await this.tryCommand(command)) !== null) break;
    await this.readReception();
    this.isListening = true;
    await this.readStored();
    const timer = setInterval(() => void this.pollModem(), POLL_MS);
    void this.ended.then(() => clearInterval(timer));
  }

  async *submit(message: OutgoingMessage, skippedParts: number): AsyncIterable<number | null> {
    for (const { hex, length } of submitPdus(message).slice(skippedParts)) {
      const reference = /^\+CMGS: (\d+)/m.exec((await this.line.execute(`AT+CMGS=${length}`, hex)).join('\n'))?.[1];
      yield reference === undefined ? null : Number(reference);
    }
  }

  close(): void {
    this.line.close();
  }

  /** Returns the answer, or null if the modem refuses the command. */
  private async tryCommand(command: string): Promise<string | null> {
    try {
      return (await this.line.execute(command)).join(' ');
    } catch (error) {
      if (error instanceof ModemFault) return null;
      throw error;
    }
  }

  private async isRegistered(): Promise<boolean> {
    for (const command of ['AT+CREG?', 'AT+CEREG?', 'AT+C5GREG?'])
      if (REGISTERED.test((await this.tryCommand(command)) ?? '')) return true;
    return false;
  }

  private async readReception(): Promise<void> {
    const level = Number(/\+CSQ: ?(\d+)/.exec((await this.tryCommand('AT+CSQ')) ?? '')?.[1]);
    const network = /\+COPS:[^"]*"([^"]+)"/.exec((await this.tryCommand('AT+COPS?')) ?? '')?.[1];
    // Section 8.5: level 0 is -113 dBm, each step is 2 dB, and 99 means unknown.
    this.reception = {
      signalDbm: level <= BEST_SIGNAL ? 2 * level - 113 : null,
      network: network === undefined ? null : oneLine(network, 50),
    };
  }

  private async pollModem(): Promise<void> {
    if (await this.isRegistered().catch(() => false))
      await Promise.allSettled([this.readStored(), this.readReception()]);
    else this.close();
  }

  /** Reads a delivery report that the modem has stored, often in a memory of its own. */
  private async readStoredReport(indication: string): Promise<void> {
    const [, memory, index] = /"(\w+)", ?(\d+)/.exec(indication) ?? [];
    const usual = /"(\w+)"/.exec((await this.tryCommand('AT+CPMS?')) ?? '')?.[1] ?? 'SM';
    if (memory === undefined || index === undefined || memory === usual) return this.readStored();
    // The three commands are queued together, so that no other command runs in the wrong memory.
    const runInMemory = (command: string): Promise<string[][]> =>
      Promise.all([`AT+CPMS="${memory}"`, command, `AT+CPMS="${usual}"`].map((one) => this.line.execute(one)));
    const [, lines] = await runInMemory(`AT+CMGR=${index}`);
    await this.forwardPdu(lines?.at(-1) ?? '');
    await runInMemory(`AT+CMGD=${index}`);
  }

  private async handleUnsolicited(news: string, data: string): Promise<void> {
    if (data !== '') await this.forwardPdu(data);
    else if (news.startsWith('+CMTI') && this.isListening) await this.readStored();
    else if (news.startsWith('+CDSI') && this.isListening) await this.readStoredReport(news);
  }

  /**
   * Passes on every message that is stored on the SIM. A message that cannot be stored in the journal stays on the SIM
   * until the next poll.
   */
  private async readStored(): Promise<void> {
    const lines = await this.line.execute('AT+CMGL=4');
    for (const [place, head] of lines.entries()) {
      const index = /^\+CMGL: (\d+)/.exec(head)?.[1];
      if (index === undefined || this.storingIndexes.has(index)) continue;
      this.storingIndexes.add(index);
      void this.forwardPdu(lines[place + 1] ?? '')
        .then(() => this.line.execute(`AT+CMGD=${index}`))
        .catch(() => undefined)
        .finally(() => this.storingIndexes.delete(index));
    }
  }

  private async forwardPdu(hex: string): Promise<void> {
    const pdu = /^[\dA-F]+$/i.test(hex) ? readPdu(hex) : null;
    if (pdu !== null) await this.onPdu(pdu);
  }
}
