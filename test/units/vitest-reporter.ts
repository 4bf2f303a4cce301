import type { Reporter, TestModule } from 'vitest/node';
import { reportResult } from './report-result.js';

/** Passes the result of each spec file to the test runner. */
export default class UnitReporter implements Reporter {
  onTestModuleEnd(spec: TestModule): void {
    // A file that skips all of its tests, for want of root, has shown nothing.
    if (spec.state() !== 'passed' && spec.state() !== 'failed') return;
    reportResult({ id: spec.relativeModuleId, hasPassed: spec.ok(), seconds: spec.diagnostic().duration / 1000 });
  }
}
