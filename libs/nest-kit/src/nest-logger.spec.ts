import { describe, expect, it } from 'vitest';
import { createLogger } from './logger.js';
import { NestLogger } from './nest-logger.js';

describe(NestLogger.name, () => {
  const lines: Record<string, unknown>[] = [];
  const write = (line: string): void => void lines.push(JSON.parse(line) as Record<string, unknown>);
  const logger = new NestLogger(createLogger('manager', 'info', { write }));

  it('keeps the context, and the stack of errors', () => {
    logger.log('serving', 'Manager');
    logger.error('broken', 'Error: broken\n    at here', 'ProblemFilter');
    expect(lines).toMatchObject([
      { level: 'info', context: 'Manager', msg: 'serving' },
      { level: 'error', context: 'ProblemFilter', msg: 'broken', stack: 'Error: broken\n    at here' },
    ]);
  });

  it('remembers its newest lines', () => {
    for (let count = 0; count < 5000; count += 1) logger.warn(`line ${count}`, 'Manager');
    const kept = logger.recent.list();
    expect(kept).toHaveLength(2000);
    expect(kept.at(-1)).toMatch(/^\d{4}-.*Z warn Manager: line 4999$/);
  });

  it('hides the startup messages of Nest', () => {
    lines.length = 0;
    logger.log('Mapped {/x, GET} route', 'RouterExplorer');
    expect(lines).toEqual([]);
  });
});
