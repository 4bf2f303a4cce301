import { appendFileSync } from 'node:fs';

export interface UnitResult {
  readonly id: string;
  readonly hasPassed: boolean;
  readonly seconds: number;
  /** The commit that was tested, if it is not the one that is checked out. */
  readonly commit?: string | undefined;
}

/** The commit that the test runner is testing. It is undefined if a test was started without the runner. */
export const TESTED_COMMIT = process.env['DIRECTORATE_TESTED_COMMIT'];

/** Passes a result to the test runner as soon as it is known, so that an interrupted run keeps its earlier results. */
export function reportResult(result: UnitResult): void {
  const file = process.env['DIRECTORATE_RESULTS_FILE'];
  if (file !== undefined) appendFileSync(file, `${JSON.stringify(result)}\n`);
}
