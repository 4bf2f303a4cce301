import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type CopyRecord, parseRecord, CopyRecordWriter } from './copy-record.js';

type Link = 'in-sync' | 'asking' | 'alone' | 'syncing';
const PEER_DISK = { 'in-sync': 'UpToDate', asking: 'DUnknown', alone: 'Outdated', syncing: 'Inconsistent' } as const;

/** Simulates the parts of a primary and of the arbiter on which the record depends. */
class World {
  link: Link = 'in-sync';
  disk = 'UpToDate';
  record: CopyRecord = { currentIds: ['a', 'b'], isFinal: false, secret: 'ab', sizeBytes: 1 };
  arbiter: 'answers' | 'is away' | 'loses its answer' = 'answers';
  duringWrite = (): void => undefined;
  readonly recordWriter = new CopyRecordWriter(
    {
      status: () => ({
        connection: '',
        isPrimary: true,
        isPeerPrimary: false,
        syncPercent: null,
        writtenKib: 0,
        localRequests: 0,
        openRequests: 0,
        disk: this.disk,
        peerDisk: PEER_DISK[this.link],
        isSuspended: this.link === 'asking',
      }),
      questions: () => (this.link === 'asking' ? ['asked.1'] : []),
      answer: (_question, isGranted) => {
        if (isGranted && this.link === 'asking') this.link = 'alone';
      },
      disconnect: () => Promise.resolve(),
      resume: () => Promise.resolve(void (this.link = 'alone')),
    },
    { epoch: 1, record: null, signal: new AbortController().signal, writeRecord: (text) => this.write(text) },
    { ownId: 'a', partnerId: 'b' },
    this.record,
  );

  happen(event: 'cut' | 'mend' | 'nothing'): void {
    if (event === 'cut') this.link = this.link === 'in-sync' || this.link === 'asking' ? 'asking' : 'alone';
    if (event === 'mend') this.link = this.link === 'alone' ? 'syncing' : 'in-sync';
  }

  private write(text: string): Promise<void> {
    this.duringWrite();
    if (this.arbiter !== 'is away') this.record = parseRecord(text) ?? this.record;
    return this.arbiter === 'answers' ? Promise.resolve() : Promise.reject(new Error('no majority'));
  }
}

describe(CopyRecordWriter.name, () => {
  it('lets the kernel write alone as soon as the arbiter drops the partner, never before', async () => {
    const event = fc.constantFrom('cut', 'mend', 'nothing');
    const turn = fc.tuple(event, event, fc.constantFrom('answers', 'is away', 'loses its answer'));
    const property = fc.property(fc.array(turn, { minLength: 20, maxLength: 40 }), async (turns) => {
      const world = new World();
      for (const [before, during, arbiter] of turns) {
        world.happen(before);
        world.duringWrite = () => world.happen(during);
        world.arbiter = arbiter;
        await world.recordWriter.step(false).catch(() => undefined);
        if (world.link === 'alone' || world.link === 'syncing') expect(world.record.currentIds).toEqual(['a']);
        if (arbiter !== 'answers' || during !== 'nothing') continue;
        expect(world.link).not.toBe('asking');
        expect(world.record.currentIds.includes('b')).toBe(world.link === 'in-sync');
      }
    });
    await fc.assert(property, { seed: 84, numRuns: 200 });
  });

  it('leaves the store to the partner if its own disk failed, even when replication ends', async () => {
    const world = new World();
    world.disk = 'Diskless';
    await world.recordWriter.step(true);
    expect(world.record).toMatchObject({ currentIds: ['b'], isFinal: false });
  });

  it('never lists the partner again after replication has ended', async () => {
    const world = new World();
    await world.recordWriter.step(true);
    await world.recordWriter.step(false);
    expect(world.record).toMatchObject({ currentIds: ['a'], isFinal: true });
  });
});
