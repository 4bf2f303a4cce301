import { closeSync, constants, openSync, writeSync } from 'node:fs';
import { ReadStream } from 'node:tty';
import koffi from 'koffi';

const FLAGS = constants.O_RDWR | constants.O_NOCTTY | constants.O_NONBLOCK;
const FACTS: Readonly<Record<string, string>> = {
  'AT+CREG?': '+CREG: 0,1',
  'AT+CNUM': '+CNUM: "","+447700900999",145',
  'AT+CSCA?': '+CSCA: "+447700900001",145',
  'AT+CGMI': 'Example',
  'AT+CGMM': 'Simulator',
  'AT+CGMR': '1.0',
  'AT+CFUN?': '+CFUN: 1',
  'AT+CGSN': '001010123456789',
  'AT+CIMI': '001010123456789',
  'AT+CSCS?': '+CSCS: "GSM"',
  'AT+CSCS=?': '+CSCS: ("GSM","IRA")',
  'AT+CPMS=?': '+CPMS: ("SM"),("SM"),("SM")',
  'AT+CNMI=?': '+CNMI: (0-2),(0,1),(0),(0,1),(0)',
};

/** Simulates a modem on a pseudoterminal, see pty(7). It accepts messages and can report them as delivered. */
export class FakeModem {
  readonly heard: string[] = [];
  readonly pdus: string[] = [];
  readonly path: string;
  readonly stored = new Map<number, string>();
  /** The response to a message: an empty string accepts it, and null sends no response at all. */
  refusal: string | null = '';
  /** The number of PDUs that are accepted before `refusal` applies. */
  refusesAfter = 0;
  isLocked = false;
  /** Answers that replace the usual ones, by command. */
  readonly answers = new Map<string, string[]>();
  private readonly master = openSync('/dev/ptmx', FLAGS);
  /** Keeps the terminal alive while no driver has it open. */
  private readonly other: number;
  private readonly input: ReadStream;
  private awaitsPdu = false;
  private echoes = false;
  private rest = '';

  constructor() {
    const libc = koffi.load('libc.so.6');
    libc.func('int grantpt(int)')(this.master);
    libc.func('int unlockpt(int)')(this.master);
    this.path = String(libc.func('str ptsname(int)')(this.master));
    this.other = openSync(this.path, FLAGS);
    this.input = new ReadStream(this.master);
    this.input.on('error', () => undefined);
    this.input.on('data', (chunk: Buffer) => {
      const words = (this.rest + chunk.toString('latin1')).replaceAll('\x1b', '').replaceAll('\x1a', '\r').split('\r');
      this.rest = words.pop() ?? '';
      for (const word of words) if (word !== '') this.handleCommand(word);
    });
  }

  /** Simulates an incoming message. */
  receive(pdu: string): void {
    this.stored.set(this.stored.size + 1, pdu);
    this.writeLines(`+CMTI: "SM",${this.stored.size}`);
  }

  /** Reports the last message as delivered. */
  report(): void {
    this.writeLines(
      `+CDS: 25\r\n0006${this.pdus.length.toString(16).padStart(2, '0')}0C91447700091032622112210000006221122110000000`,
    );
  }

  end(): void {
    this.input.destroy();
    closeSync(this.other);
  }

  writeLines(...lines: string[]): void {
    writeSync(this.master, lines.map((line) => `\r\n${line}\r\n`).join(''));
  }

  private handleCommand(word: string): void {
    this.heard.push(word);
    if (word.startsWith('ATE')) this.echoes = word === 'ATE1';
    if (this.echoes) writeSync(this.master, `${word}\r`);
    if (this.awaitsPdu) {
      this.awaitsPdu = false;
      this.pdus.push(word);
      if (this.refusal === '' || this.pdus.length <= this.refusesAfter)
        this.writeLines(`+CMGS: ${this.pdus.length}`, 'OK');
      else if (this.refusal !== null) this.writeLines(this.refusal);
    } else if (word.startsWith('AT+CMGS')) {
      this.awaitsPdu = true;
      writeSync(this.master, '\r\n> ');
    } else this.writeLines(...(this.answers.get(word) ?? this.answer(word)));
  }

  private answer(word: string): string[] {
    const [command, value] = word.split('=');
    const fact = FACTS[word];
    if (fact !== undefined) return [fact, 'OK'];
    if (word === 'AT+CPIN?') return [`+CPIN: ${this.isLocked ? 'SIM PIN' : 'READY'}`, 'OK'];
    if (command === 'AT+CPIN') return ['+CME ERROR: 16'];
    if (command === 'AT+CPMS') return [`+CPMS: ${Array(3).fill(`${this.stored.size},5`).join(',')}`, 'OK'];
    if (command === 'AT+CMGL')
      return [...[...this.stored].map(([place, hex]) => `+CMGL: ${place},0,,30\r\n${hex}`), 'OK'];
    const pdu = this.stored.get(Number(value));
    if (command === 'AT+CMGR') return pdu === undefined ? ['+CMS ERROR: 321'] : [`+CMGR: 0,,30\r\n${pdu}`, 'OK'];
    if (command === 'AT+CMGD') this.stored.delete(Number(value));
    return /^AT(E\d|\+(CMEE|CMGF|CNMI|CMGD|CSCS|CFUN)=.*)?$/.test(word) ? ['OK'] : ['ERROR'];
  }
}
