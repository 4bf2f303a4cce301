import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { findProgram, inspectDump } from './postgres-versions.js';

it("prefers the server's version to a newer one, and skips a version whose programs were removed", async () => {
  const directory = mkdtempSync(`${tmpdir()}/postgres-versions-`);
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const version of ['9.6', '15', '16', '17']) mkdirSync(`${directory}/${version}/bin`, { recursive: true });
  for (const version of ['9.6', '15', '17']) writeFileSync(`${directory}/${version}/bin/pg_dump`, '');
  expect(await findProgram('pg_dump', 15, directory)).toBe(`${directory}/15/bin/pg_dump`);
  expect(await findProgram('pg_dump', 16, directory)).toBe(`${directory}/17/bin/pg_dump`);
  expect(await findProgram('pg_dump', 18, directory)).toBe('pg_dump');
});

it.each([
  ['PGDMP\x01\x0e\x00 and the rest', 0],
  ['PGDMP\x01\x0f\x00 and the rest', 16],
  ['PGDMP\x01\x10\x00 and the rest', 17],
  ['PGD', 0],
])('finds the reader of %j and keeps its bytes, wherever the stream is cut', async (content, version) => {
  const bytes = Buffer.from(content);
  for (let cut = 0; cut <= bytes.length; cut += 1) {
    const { leastVersion, dump } = await inspectDump(Readable.from([bytes.subarray(0, cut), bytes.subarray(cut)]));
    expect([leastVersion, await buffer(dump)]).toEqual([version, bytes]);
  }
});
