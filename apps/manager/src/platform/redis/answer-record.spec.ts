import { describe, expect, it } from 'vitest';
import { AnswerRecord, PAUSE_MS } from './answer-record.js';

describe(AnswerRecord.name, () => {
  it('starts without any recorded answer', () => {
    const record = new AnswerRecord(1000);
    expect([record.answersForMs(9000), record.silentForMs(9000)]).toEqual([null, 8000]);
  });

  it('remembers a silence for a while, but not the wait for the first answer', () => {
    const record = new AnswerRecord(0);
    record.note(9000);
    expect([9000, 20_000].map((now) => record.wasSilentWithin(3000, now))).toEqual([false, true]);
    record.note(20_000);
    expect([22_000, 23_000].map((now) => record.wasSilentWithin(3000, now))).toEqual([true, false]);
  });

  it('ignores a short pause, and starts over after a longer silence', () => {
    const record = new AnswerRecord(0);
    record.note(1000);
    record.note(1000 + PAUSE_MS);
    expect([record.answersForMs(7000), record.silentForMs(7000)]).toEqual([6000, 1000]);
    expect(record.answersForMs(20_000)).toBeNull();
    record.note(20_000);
    expect([record.answersForMs(21_000), record.silentForMs(21_000)]).toEqual([1000, 1000]);
  });
});
