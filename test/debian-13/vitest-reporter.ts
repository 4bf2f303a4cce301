import { readFileSync } from 'node:fs';
import type { Reporter, TestModule } from 'vitest/node';
import { reportResult } from '../units/report-result.js';

/**
 * Passes the result of each spec file to the test runner. Specs skip themselves where a program is missing, which on
 * Debian 13 would hide that the program has moved. So a skipped test fails its file, and so does any other system.
 */
export default class Debian13Reporter implements Reporter {
  private readonly isDebian13: boolean;

  constructor({ osRelease = readFileSync('/etc/os-release', 'utf8') }: { osRelease?: string } = {}) {
    this.isDebian13 = /^ID=debian$/m.test(osRelease) && /^VERSION_ID="13"$/m.test(osRelease);
  }

  onTestModuleEnd(spec: TestModule): void {
    // A failed hook also leaves tests skipped, and vitest reports that itself.
    const skipped = spec.state() === 'failed' ? [] : [...spec.children.allTests('skipped')];
    const problems = skipped.map(({ fullName }) => `skipped: ${fullName}`);
    if (!this.isDebian13) problems.push('this system is not Debian 13');
    for (const problem of problems) process.stderr.write(`${spec.relativeModuleId}: ${problem}\n`);
    const hasPassed = spec.state() === 'passed' && problems.length === 0;
    if (!hasPassed) process.exitCode = 1;
    reportResult({ id: `debian-13:${spec.relativeModuleId}`, hasPassed, seconds: spec.diagnostic().duration / 1000 });
  }
}
