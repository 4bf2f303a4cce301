import { join } from 'node:path';
import { messageOf } from '#libs/errors';
import { waitMs } from '../../shared/backoff.js';
import { allPartsSent, stoppedAfter } from '../long-texts.js';
import type { OutgoingMessage, SendOutcome } from '../transport.js';
import { AtDriver, WrongPin } from './at-driver.js';
import { ModemFault, ModemSilent } from './at-line.js';
import type { Driver, OnPdu, Reception } from './driver.js';
import { GammuDriver } from './gammu-driver.js';
import { SimDays } from './sim-days.js';

export interface ModemOptions {
  readonly path: string;
  readonly pin: string | null;
  readonly driver: 'at' | 'gammu';
  readonly partsPerDay: number | null;
  /** This modem's own directory, which is kept when the gateway restarts. */
  readonly directory: string;
  readonly onPdu: OnPdu;
  readonly onChange: () => void;
}

const [FIRST_WAIT_MS, LONGEST_WAIT_MS] = [1000, 60_000];
/**
 * Error codes of 3GPP TS 27.005, section 3.2.5, and TS 24.011 for temporary network or modem failures that do not
 * depend on the message.
 */
const TEMPORARY = new Set([
  17, 22, 38, 41, 42, 47, 310, 313, 314, 315, 320, 322, 330, 331, 332, 500, 512, 513, 514, 515,
]);
/**
 * Pairs of a device and a PIN that its SIM has refused. Such a PIN is not tried again, even when the link is reopened.
 */
const wrongPins = new Set<string>();

function classifyFailure(error: unknown): Exclude<SendOutcome, { kind: 'sent' }> {
  const reason = messageOf(error);
  if (error instanceof ModemSilent) return { kind: 'uncertain', reason };
  if (error instanceof RangeError) return { kind: 'refused', reason: `it cannot be encoded for a modem: ${reason}` };
  const isTemporary = !(error instanceof ModemFault) || error.code === null || TEMPORARY.has(error.code);
  return isTemporary ? { kind: 'postponed', reason, isThrottled: false } : { kind: 'refused', reason };
}

/** One modem with its SIM. It reconnects automatically after it was unplugged or stopped responding. */
export class Modem {
  /** The SIM's phone number, or an empty string if the SIM does not know it. */
  number = '';
  isBusy = false;
  isConnecting = true;
  private readonly days: SimDays;
  private driver: Driver | null = null;
  private isClosing = false;
  private fault = 'it is connecting';
  private wake: () => void = () => undefined;

  constructor(private readonly options: ModemOptions) {
    this.days = new SimDays(join(options.directory, 'sent.json'));
    void this.run();
  }

  get trouble(): string | null {
    const { path, partsPerDay } = this.options;
    if (this.driver === null) return `${path}: ${this.fault}`;
    return this.left > 0 ? null : `${path}: the SIM has reached its limit of ${partsPerDay} parts for today`;
  }

  get state(): Reception & { readonly path: string } {
    return { path: this.options.path, signalDbm: null, network: null, ...this.driver?.reception };
  }

  /** The number of parts that the SIM may still send today. */
  get left(): number {
    const { partsPerDay } = this.options;
    return partsPerDay === null ? Infinity : partsPerDay - this.days.today;
  }

  async send(message: OutgoingMessage, parts: number, sentPartIds: readonly string[]): Promise<SendOutcome> {
    const { driver } = this;
    if (driver === null) return { kind: 'postponed', reason: this.trouble ?? '', isThrottled: false };
    // Count the parts before sending them, so that a crash can count too many but never too few.
    const fault = this.count(parts - sentPartIds.length);
    if (fault !== null) return { kind: 'postponed', reason: fault, isThrottled: false };
    this.isBusy = true;
    const partIds = [...sentPartIds];
    try {
      for await (const reference of driver.submit(message, sentPartIds.length))
        partIds.push(reference === null ? '' : this.idOf(reference, message.to));
      return allPartsSent(partIds);
    } catch (error) {
      const failure = classifyFailure(error);
      if (failure.kind !== 'uncertain') this.count(partIds.length - parts);
      return stoppedAfter(partIds, parts, failure);
    } finally {
      this.isBusy = false;
    }
  }

  /** Adds parts to the SIM's daily count, if it has a limit. Returns the reason on failure, otherwise null. */
  private count(parts: number): string | null {
    try {
      if (this.options.partsPerDay !== null) this.days.add(parts);
      return null;
    } catch (error) {
      return `the daily count of the SIM cannot be saved: ${messageOf(error)}`;
    }
  }

  /** A SIM's message references run only from 0 to 255, so the id also includes the recipient and the device. */
  idOf(reference: number, to: string): string {
    return `${reference} ${to} ${this.options.path}`.slice(0, 70);
  }

  close(): void {
    this.isClosing = true;
    this.wake();
    this.driver?.close();
  }

  private get hasEnded(): boolean {
    return this.isClosing;
  }

  private async run(): Promise<void> {
    for (let attempt = 0; !this.isClosing; attempt += 1) {
      try {
        this.driver = await this.open().finally(() => (this.isConnecting = false));
        if (this.hasEnded) this.driver.close();
        attempt = 0;
        this.options.onChange();
        this.fault = await this.driver.ended;
      } catch (error) {
        this.fault = messageOf(error);
      }
      this.driver = null;
      if (this.hasEnded) return;
      this.options.onChange();
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, waitMs(attempt, FIRST_WAIT_MS, LONGEST_WAIT_MS));
        this.wake = () => {
          clearTimeout(timer);
          resolve();
        };
      });
    }
  }

  /** The SIM is unlocked here for both drivers, so that the PIN is never written to a gammu file. */
  private async open(): Promise<Driver> {
    const { path, pin, driver, directory, onPdu } = this.options;
    const own = new AtDriver(path, onPdu);
    try {
      this.number = await own.unlock(wrongPins.has(`${path} ${pin}`) ? null : pin);
      if (driver === 'at') await own.listen();
    } catch (error) {
      if (error instanceof WrongPin) wrongPins.add(`${path} ${pin}`);
      own.close();
      throw error;
    }
    if (driver === 'at') return own;
    own.close();
    return new GammuDriver(path, directory, onPdu);
  }
}
