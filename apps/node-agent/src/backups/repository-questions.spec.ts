import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { FakeClock } from '../testing/fake-clock.js';
import { RepositoryQuestions } from './repository-questions.js';

function askThree() {
  const clock = new FakeClock();
  const questions = new RepositoryQuestions(clock);
  const reads: (() => void)[] = [];
  const read = () => new Promise<void>((resolve) => reads.push(resolve));
  const answers = Promise.allSettled([1, 2, 3].map(() => questions.answer(read)));
  return { clock, reads, answers };
}

it('lets a third question wait for its turn', async () => {
  const { reads, answers } = askThree();
  await setImmediate();
  expect(reads).toHaveLength(2);
  for (const end of reads) {
    end();
    await setImmediate();
  }
  expect((await answers).map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'fulfilled']);
});

it('does not begin to read for a question that has timed out while it waited', async () => {
  const { clock, reads, answers } = askThree();
  await setImmediate();
  clock.pass(51_000);
  expect((await answers).map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected']);
  for (const end of reads) end();
  await setImmediate();
  expect(reads).toHaveLength(2);
});
