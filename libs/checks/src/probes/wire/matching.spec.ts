import { spawn } from 'node:child_process';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { isFound } from './matching.js';

describe('isFound', () => {
  it('gives up on an expression that takes too much CPU time', () => {
    expect(() => isFound('^(a+)+$', `${'a'.repeat(60)}!`)).toThrow(/takes longer than 100 ms/);
  });

  it('does not blame the expression when a busy host keeps the process waiting', async () => {
    const pause = `kill -STOP ${process.pid}; sleep 0.15; kill -CONT ${process.pid}; sleep 0.05`;
    const scheduler = spawn('/bin/sh', ['-c', `for round in 1 2 3 4 5; do ${pause}; done`]);
    const text = `${'x'.repeat(1000)} ok`;
    const outcomes = new Set<unknown>();
    while (scheduler.exitCode === null) {
      try {
        outcomes.add(isFound('x+ y|ok', text));
      } catch (error) {
        outcomes.add(String(error));
      }
      await setImmediate();
    }
    expect([...outcomes]).toEqual([true]);
  });
});
