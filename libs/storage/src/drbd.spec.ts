import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseDrbdStatus } from './drbd.js';

const HEAD = 'version: 8.4.11 (api:1/proto:86-101)\nsrcversion: B536C32A3EADA868561EFD9 \n\n';
const COUNTS = '    ns:0 nr:256 dw:252 dr:0 al:8 bm:0 lo:2 pe:1 ua:1 ap:3 ep:1 wo:f oos:65284\n';
const SYNCING = `cs:SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate C r-----\n${COUNTS}\t[>...................] sync'ed:  5.9% (65536/65536)K\n`;
const SUSPENDED = `cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   s-----\n${COUNTS}`;

describe(parseDrbdStatus.name, () => {
  it.each([
    ['cs:Unconfigured\n', { connection: 'StandAlone', disk: 'Diskless', isPrimary: false }],
    [
      SYNCING,
      {
        disk: 'Inconsistent',
        isPeerPrimary: true,
        isSuspended: false,
        syncPercent: 5,
        writtenKib: 252,
        localRequests: 2,
        openRequests: 3,
      },
    ],
    [SUSPENDED, { peerDisk: 'DUnknown', isPrimary: true, isSuspended: true, syncPercent: null }],
  ])('reads what Linux 6.1 writes: %#', (text, status) => {
    expect(parseDrbdStatus(`${HEAD}100: ${text}`)).toMatchObject(status);
  });

  it('ignores the status of other devices', async () => {
    const others = fc
      .array(fc.constantFrom(' 0', ' 1', '10', '1000', '1100'))
      .map((minors) => minors.map((minor) => `${minor}: ${SYNCING}`).join(''));
    const property = fc.property(others, others, (before, after) => {
      expect(parseDrbdStatus(HEAD + before + after)).toBeNull();
      expect(parseDrbdStatus(`${HEAD}${before}100: ${SUSPENDED}${after}`)).toEqual(
        parseDrbdStatus(`100: ${SUSPENDED}`),
      );
    });
    await fc.assert(property, { seed: 84 });
  });
});
