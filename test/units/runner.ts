/** What the programs that run scenarios, tours, chapters and trials have in common. */
import { messageOf } from '#libs/errors';
import { reportResult } from './report-result.js';

interface Described {
  readonly name: string;
  readonly about: string;
}

export interface TestProgram<Selection> {
  readonly usage: string;
  /** The units that the argument `list` prints. */
  readonly units: readonly Described[];
  /** Reads the arguments before anything starts, and throws if they are wrong. */
  select(args: readonly string[]): Selection;
  /** Returns the exit status. */
  run(selection: Selection, args: readonly string[]): Promise<number>;
}

/** Lists or runs a program's units, and returns the exit status, which is 2 for wrong arguments. */
export async function runProgram<Selection>(
  program: TestProgram<Selection>,
  args: readonly string[] = process.argv.slice(2),
): Promise<number> {
  if (args[0] === 'list') {
    for (const { name, about } of program.units) console.log(`${name.padEnd(20)} ${about}`);
    return 0;
  }
  let selection: Selection;
  try {
    selection = program.select(args);
  } catch (error) {
    console.error(`${messageOf(error)}\n${program.usage}`);
    return 2;
  }
  return program.run(selection, args);
}

/** Returns the named units, in the order of the names. Throws for an unknown name. */
export function selectByName<T extends { readonly name: string }>(
  noun: string,
  units: readonly T[],
  names: readonly string[],
): T[] {
  return names.map((name) => {
    const unit = units.find((one) => one.name === name);
    if (unit !== undefined) return unit;
    throw new RangeError(`There is no ${noun} ${name}. Choose from ${units.map((one) => one.name).join(', ')}.`);
  });
}

/** Prints a line after the seconds since the process started. */
export function say(line: string): void {
  console.log(`${process.uptime().toFixed(1).padStart(7)} s  ${line}`);
}

/** The last line of a run, which `scripts/lib/test/counts.mjs` reads. */
export const renderTotals = (passed: number, failed: number): string => `${passed} passed, ${failed} failed`;

/** Runs the units of one tier, and prints and records each result as soon as it is known. */
export class UnitRunner {
  readonly #failures: string[] = [];
  #passed = 0;

  constructor(private readonly tier: string) {}

  /** Returns whether the unit passed. `commit` is the tested commit, if it is not the one that is checked out. */
  async run({ name, about }: Described, work: () => unknown, commit?: string): Promise<boolean> {
    say(`▶ ${name}: ${about}`);
    const begunMs = performance.now();
    let hasPassed = true;
    try {
      await work();
    } catch (error) {
      hasPassed = false;
      this.addFailure(name, error);
    }
    const seconds = (performance.now() - begunMs) / 1000;
    reportResult({ id: `${this.tier}:${name}`, hasPassed, seconds, commit });
    if (hasPassed) {
      this.#passed += 1;
      say(`✓ ${name} (${seconds.toFixed(1)} s)`);
    }
    return hasPassed;
  }

  /** Counts a failure. Call it directly for work outside any unit, such as the start of the machines. */
  addFailure(what: string, error: unknown): void {
    const failure = `✗ ${what}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
    this.#failures.push(failure);
    say(failure);
  }

  /** Repeats the failures, prints the totals, and returns the exit status. */
  printSummary(): number {
    for (const failure of this.#failures) console.log(failure);
    console.log(renderTotals(this.#passed, this.#failures.length));
    return this.#failures.length === 0 ? 0 : 1;
  }
}
