import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { EXCEPTIONS, findException } from './exceptions.js';
import { findStep, selectCommands } from './fixture.js';
import { type Command, findCommands, listCommands, listGuides } from '../shared/guides.js';
import { TOURS } from './tours.js';

const fixtures = TOURS.flatMap(({ pages }) => pages);
const commands = listGuides().flatMap(listCommands);

/** A command can run if its section has a fixture. Other programs than the CLI, and placeholders, also need a step. */
function canRun({ page, section, command }: Command): boolean {
  const needsStep = !command.startsWith('directorate ') || /[ -]ID\b|…/.test(command);
  return fixtures
    .filter((one) => one.page === page && (one.sections?.includes(section) ?? true))
    .some((one) => !needsStep || findStep(one, command) !== undefined);
}

describe('commands of the guides', () => {
  it('are read from code blocks, but not from documents or diagrams', () => {
    const blocks = ['```\na \\\n  b   # why\n# note\n\nc\n```', '```yaml\nkind: site\n```', '```\nx --> y\n```'];
    expect(findCommands(blocks.join('\n\n'))).toEqual(['a b', 'c']);
    expect(commands.length).toBeGreaterThan(300);
  });

  it('are each run by the tier "manual", or listed in test/manual/exceptions.ts', () => {
    const left = commands.filter((one) => findException(one) === undefined);
    expect(left.filter((one) => !canRun(one))).toEqual([]);
  });

  it('match each exception as often as it says', () => {
    const found = commands.map(findException);
    const counted = EXCEPTIONS.map((one) => ({ ...one, count: found.filter((other) => other === one).length }));
    expect(counted).toEqual(EXCEPTIONS);
  });

  it('are left only to tests that exist', () => {
    expect(EXCEPTIONS.filter(({ runBy }) => !existsSync(`test/${runBy}`))).toEqual([]);
  });

  it('include one for each step of a fixture', () => {
    const unusedSteps = fixtures.flatMap((fixture) =>
      Object.keys(fixture.steps ?? {}).filter(
        (beginning) => !selectCommands(fixture).some(({ command }) => command.startsWith(beginning)),
      ),
    );
    expect(unusedSteps).toEqual([]);
  });
});
