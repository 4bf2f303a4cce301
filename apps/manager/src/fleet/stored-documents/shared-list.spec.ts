import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyListEdit, type MachineState } from '#libs/contracts';
import { asEdits, hashList, sharedListsOf, withListReferences } from './shared-list.js';

const PATH = 'sites/served';
const entriesOf = (numbers: readonly number[]): object[] => numbers.map((uid) => ({ uid }));
const documentOf = (served: readonly object[]): MachineState => ({ sections: { sites: { served } } }) as MachineState;
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

function edit(before: readonly object[], after: readonly object[]): { sent: object[]; built: object[] | null } {
  const { state, edits } = asEdits(documentOf(after), sharedListsOf(documentOf(before)));
  const sent = state.sections?.sites?.served ?? [];
  const own = edits[PATH];
  return { sent, built: own === undefined ? sent : applyListEdit<object>(own, before, sent) };
}

describe(asEdits.name, () => {
  it('gives edits that rebuild any list from any other, also with repeated and reordered entries', async () => {
    const lists = fc.array(fc.nat(300), { maxLength: 400, size: 'max' }).map(entriesOf);
    await fc.assert(
      fc.property(lists, lists, (before, after) => {
        expect(edit(before, after).built).toEqual(after);
      }),
      { seed: 34, numRuns: 50 },
    );
  });

  it('sends only the new entries when a long list is changed in one place', async () => {
    const before = entriesOf(upTo(1000));
    await fc.assert(
      fc.property(fc.nat(1000), fc.nat(3), fc.nat(3), (start, removed, added) => {
        const news = entriesOf(upTo(added).map((index) => 5000 + index));
        const after = [...before.slice(0, start), ...news, ...before.slice(start + removed)];
        expect(edit(before, after)).toEqual({ sent: news, built: after });
      }),
      { seed: 34, numRuns: 50 },
    );
  });
});

describe(hashList.name, () => {
  it('depends on content and order, but not on the order of keys', () => {
    const { hash } = hashList([{ a: 1, b: 2 }, { c: 3 }]);
    expect(hashList([{ b: 2, a: 1 }, { c: 3 }]).hash).toBe(hash);
    expect(hashList([{ c: 3 }, { a: 1, b: 2 }]).hash).not.toBe(hash);
  });

  it('keeps the later chunks when an entry is added in front', () => {
    const chunksOf = (numbers: number[]): string[] => hashList(entriesOf(numbers)).chunks.map(({ hash }) => hash);
    const before = chunksOf(upTo(1000));
    expect(before.length).toBeGreaterThan(5);
    expect(chunksOf([5000, ...upTo(1000)]).filter((hash) => !before.includes(hash))).toHaveLength(1);
  });
});

describe(withListReferences.name, () => {
  it('refers to the lists of each store, and leaves empty lists in place', () => {
    const folders = entriesOf([1, 2]);
    const document = {
      sections: {
        stores: [
          { id: 'a', folders },
          { id: 'b', folders: [] },
        ],
      },
    } as MachineState;
    expect(withListReferences(document)).toEqual({
      sections: {
        stores: [
          { id: 'a', folders: { sharedList: hashList(folders).hash } },
          { id: 'b', folders: [] },
        ],
      },
    });
  });
});
