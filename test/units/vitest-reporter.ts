import type { Reporter, TestModule } from 'vitest/node';
import { reportResult } from './report-result.js';

/** Passes the result of each spec file to the test runner. */
export default class UnitReporter implements Reporter {
  onTestModuleEnd(spec: TestModule): void {
    // Without root, a file may skip the very test that would fail, so its success shows nothing.
    const isPartial = process.getuid?.() !== 0 && [...spec.children.allTests('skipped')].length > 0;
    if (spec.state() !== 'failed' && (spec.state() !== 'passed' || isPartial)) return;
    reportResult({ id: spec.relativeModuleId, hasPassed: spec.ok(), seconds: spec.diagnostic().duration / 1000 });
  }
}
