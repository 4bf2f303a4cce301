import type { CheckResult, JoinTestRequest } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { oneLine } from '../../../shared/one-line.js';

/** What one check found; the fix is empty when it passes. */
export interface CheckFinding {
  readonly result: CheckResult['result'];
  readonly measured: string;
  readonly fix: string;
}

/** One of the checks that run before a node is added. */
export interface JoinCheck {
  readonly check: string;
  readonly title: string;
  readonly run: (request: JoinTestRequest) => Promise<CheckFinding>;
}

export const pass = (measured: string): CheckFinding => ({ result: 'pass', measured, fix: '' });
export const warn = (measured: string, fix: string): CheckFinding => ({ result: 'warn', measured, fix });
export const fail = (measured: string, fix: string): CheckFinding => ({ result: 'fail', measured, fix });

/** Runs all checks concurrently. A check that throws counts as failed. */
export async function runChecks(checks: readonly JoinCheck[], request: JoinTestRequest): Promise<CheckResult[]> {
  return Promise.all(
    checks.map(async ({ check, title, run }) => {
      const finding = await run(request).catch((error: unknown) =>
        fail(`the check could not be run: ${messageOf(error)}`, "Check the agent's log on the node."),
      );
      return {
        check,
        title,
        result: finding.result,
        measured: oneLine(finding.measured, 500),
        fix: oneLine(finding.fix, 1000),
      };
    }),
  );
}

/** Whether any of the roles receives traffic of virtual services. */
export function isRealServer(request: JoinTestRequest): boolean {
  return request.roles.some((role) => ['app-server', 'sms', 'standby', 'storage'].includes(role));
}
