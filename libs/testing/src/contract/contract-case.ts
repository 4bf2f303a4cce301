/** A behaviour that the real host and the fake one must share. `run` throws an AssertionError if it is violated. */
export interface ContractCase<Bench> {
  readonly name: string;
  readonly run: (bench: Bench) => Promise<void>;
}

/** Runs every case, prints each result as a TAP 13 line, and returns the number of failures. */
export async function runContract<Bench>(
  cases: readonly ContractCase<Bench>[],
  bench: Bench,
  print: (line: string) => void,
): Promise<number> {
  let failed = 0;
  for (const [index, { name, run }] of cases.entries()) {
    const startedAt = performance.now();
    try {
      await run(bench);
      print(`ok ${index + 1} - ${name} # ${Math.round(performance.now() - startedAt)} ms`);
    } catch (error) {
      failed += 1;
      print(`not ok ${index + 1} - ${name}`);
      for (const line of (error instanceof Error ? (error.stack ?? error.message) : String(error)).split('\n'))
        print(`# ${line}`);
    }
  }
  print(`1..${cases.length}`);
  return failed;
}
