import type { Clock } from '../shared/clock.js';

/** One stuck program delays the answers to all of the node's documents for this long. */
const LIMIT_MS = 20_000;
/** A reload gets more time, because its change fails afterwards. */
const RELOAD_LIMIT_MS = 60_000;
const POLL_MS = { first: 10, longest: 200 };

type EffectCheck = (timeout: AbortSignal) => boolean | Promise<boolean>;

/** Lets a part say that a program has been given a change, but that its clients may not get the result yet. */
export interface EffectSink {
  /** `delay` is the sentence that the admin gets if the effect does not come in time. A rejection counts as false. */
  expect(delay: string, isInForce: EffectCheck, options?: EffectOptions): void;
}

interface EffectOptions {
  /** Set if the program serves its former configuration until then. */
  readonly isReload?: boolean;
}

/** An effect that has not come in time. */
export interface Delay {
  readonly message: string;
  readonly isReload: boolean;
}

/**
 * Watches changes until they are in force. It does so in the background, so that only the answer to the manager waits
 * for a slow program, and the node's other parts do not.
 */
export class PendingEffects implements EffectSink {
  private readonly watches = new Set<Promise<Delay | null>>();

  constructor(private readonly clock: Clock) {}

  get isIdle(): boolean {
    return this.watches.size === 0;
  }

  expect(delay: string, isInForce: EffectCheck, { isReload = false }: EffectOptions = {}): void {
    const watch = this.poll(isInForce, isReload ? RELOAD_LIMIT_MS : LIMIT_MS).then((hasCome) => {
      this.watches.delete(watch);
      return hasCome ? null : { message: delay, isReload };
    });
    this.watches.add(watch);
  }

  /**
   * Waits for all effects that are expected now, and describes those that did not come. That includes the effects of
   * earlier documents, because the answer to a document also ends the operations of those that it has superseded.
   */
  async waitForAll(): Promise<Delay[]> {
    return (await Promise.all(this.watches)).filter((delay) => delay !== null);
  }

  private async poll(isInForce: EffectCheck, limitMs: number): Promise<boolean> {
    const timeout = new AbortController();
    const { signal } = timeout;
    const check = async (): Promise<boolean> => isInForce(AbortSignal.any([signal]));
    const timedOut = this.clock.sleep(limitMs, signal).then(() => timeout.abort());
    for (let pauseMs = POLL_MS.first; !signal.aborted; pauseMs = Math.min(1.5 * pauseMs, POLL_MS.longest)) {
      if ((await Promise.race([check().catch(() => false), timedOut])) === true) {
        timeout.abort();
        return true;
      }
      await this.clock.sleep(pauseMs, signal);
    }
    return false;
  }
}
