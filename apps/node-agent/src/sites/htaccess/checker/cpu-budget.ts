import { setTimeout } from 'node:timers/promises';
import { createContext, Script } from 'node:vm';

/** Work that costs less is not counted, so that a busy site with ordinary rules never waits. */
const FREE_MS = 3;
/** Above this much unpaid CPU time, a site waits. */
const CREDIT_MS = 300;
/** The part of the checker's time that the costly work of one site may take. */
const SHARE = 0.1;

const context: { work?: () => unknown } = createContext({});
const runWork = new Script('work()');

function readCpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Keeps the files and patterns of one site from delaying the other sites of the store. */
export class CpuBudget {
  /** When the site's costly work so far is paid for. */
  private paidAtMs = 0;

  get isSpent(): boolean {
    return this.paidAtMs - performance.now() > CREDIT_MS / SHARE;
  }

  waitForCredit(): Promise<void> {
    return setTimeout(this.paidAtMs - performance.now() - CREDIT_MS / SHARE + 1);
  }

  /** Returns null if the work needs more than `limitMs` of CPU time or too much stack. It may be run more than once. */
  run<Result>(limitMs: number, work: () => Result): Result | null {
    const startMs = readCpuMs();
    context.work = work;
    try {
      // The timeout counts real time, of which a busy node gives this process only a part.
      for (let timeout = limitMs; readCpuMs() - startMs < limitMs * 0.9; timeout *= 2) {
        try {
          return runWork.runInContext(context, { timeout }) as Result;
        } catch (error) {
          if (error instanceof RangeError || error instanceof SyntaxError) return null;
          if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
        }
      }
      return null;
    } finally {
      const costMs = readCpuMs() - startMs;
      if (costMs > FREE_MS) this.paidAtMs = Math.max(this.paidAtMs, performance.now()) + costMs / SHARE;
    }
  }
}
