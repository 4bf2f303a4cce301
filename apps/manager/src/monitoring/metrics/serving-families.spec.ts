import { expect, it } from 'vitest';
import type { ObservedPhp } from '#libs/contracts';
import { renderFamilies } from './exposition.js';
import { limitFamily, serverFamilies } from './serving-families.js';

const reachedAt = (seconds: number): ObservedPhp => ({
  versions: [],
  unenforcedBecause: null,
  hits: ['S', 'purged'].map((siteId) => ({
    siteId,
    limit: 'memoryMegabytes',
    at: new Date(seconds * 1000).toISOString(),
  })),
});

it('exports the servers that each node runs, and the last time that a site reached a limit on any node', () => {
  const reports = [
    { node: 'a', php: reachedAt(9), uploadServers: [{ protocol: 'sftp' as const, fault: 'It crashed.' }] },
    { node: 'b', php: { ...reachedAt(5), mailProblem: 'Connection refused' } },
    { node: 'c', nameServer: { isServing: true, fault: null, failedZones: [] } },
  ];
  const page = renderFamilies([limitFamily(reports, new Map([['S', 'shop']])), ...serverFamilies(reports)]);
  expect(page.match(/^directorate_.*/gm)).toEqual([
    'directorate_site_limit_reached_timestamp_seconds{site="shop",limit="memoryMegabytes"} 9',
    'directorate_upload_server_up{node="a",protocol="sftp"} 0',
    'directorate_name_server_up{node="c"} 1',
    'directorate_outgoing_mail_failing{node="a"} 0',
    'directorate_outgoing_mail_failing{node="b"} 1',
    'directorate_outgoing_mail_waiting{node="a"} 0',
    'directorate_outgoing_mail_waiting{node="b"} 0',
  ]);
});
