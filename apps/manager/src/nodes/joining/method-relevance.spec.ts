import { describe, expect, it } from 'vitest';
import type { CheckResult } from '#libs/contracts';
import { judgedByUse } from './method-relevance.js';

const line = (check: string, result: CheckResult['result']): CheckResult => ({
  check,
  title: check,
  result,
  measured: 'for director-1: module ipip is missing',
  fix: result === 'pass' ? '' : 'Install it.',
});

describe(judgedByUse.name, () => {
  it('warns only about methods that are used', () => {
    const checks = [line('method-tunneling', 'warn'), line('method-direct-routing', 'warn'), line('disk', 'warn')];
    const judged = judgedByUse(checks, new Set(['direct-routing']));
    expect(judged.map(({ result }) => result)).toEqual(['pass', 'warn', 'warn']);
    expect(judged[0]).toMatchObject({ fix: '', measured: expect.stringContaining('module ipip is missing') as string });
    expect(judgedByUse(checks, new Set(['tunneling']))[0]).toEqual(checks[0]);
  });

  it('never downgrades a failure', () => {
    expect(judgedByUse([line('method-tunneling', 'fail')], new Set())[0]?.result).toBe('fail');
  });
});
