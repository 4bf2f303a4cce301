import { describe, expect, it } from 'vitest';
import { messageOf } from '#libs/errors';
import type { Session } from '../../session.js';
import { verifyParts } from './verify-parts.js';

/** Returns the notes and the error of a run against a manager that answers like this. */
async function verify(
  lists: Record<string, object[]>,
  { status = 200, https = 'off', ofSite = {} } = {},
): Promise<string[]> {
  const notes: string[] = [];
  const GET = (path: string) => {
    const data = { items: lists[path.slice('/api/v1/'.length)] ?? [], page: { next: null } };
    return Promise.resolve({ response: new Response(null, { status }), data });
  };
  const delegation = { state: 'broken', reason: 'The DS record does not match.' };
  const POST = () => Promise.resolve({ response: new Response(), data: delegation });
  const session = { api: { GET, POST }, printer: { note: (text: string) => notes.push(text) } } as unknown as Session;
  const site = {
    id: 'shop',
    spec: { virtualIp: '127.0.0.1' },
    status: {
      addresses: ['127.0.0.1'],
      publicAddresses: ['127.0.0.1'],
      ...ofSite,
      certificate: null,
      automaticHttps: { state: https, reason: 'The CA is down.' },
    },
  };
  await verifyParts(session, site as never, 'shop.example').catch((error: unknown) => notes.push(messageOf(error)));
  return notes;
}

const account = (state: string, reason: string) => ({ status: { state, reason, address: '127.0.0.1', port: 2222 } });
const failedJob = (name: string, enabled: boolean) => ({
  name,
  spec: { enabled },
  status: { blockedBy: null, lastRun: { state: 'failed' } },
});

describe('sites verify', () => {
  it.each([200, 403])('says nothing about parts that the site lacks, if the manager answers %i', async (status) => {
    expect(await verify({}, { status })).toEqual([]);
  });

  it('fails if one address of a pair is not served', async () => {
    const ofSite = { state: 'degraded', addressFault: 'Not served at ::1.', addresses: ['127.0.0.1', '::1'] };
    expect(await verify({}, { ofSite })).toEqual([
      ofSite.addressFault,
      'These parts of the site do not work: addresses.',
    ]);
  });

  it('fails with the reason of the account that is not served', async () => {
    const up = account('up', 'Every app server accepts logins.');
    expect(await verify({ 'upload-accounts': [up] })).toEqual([
      `Upload accounts: ${up.status.reason}`,
      expect.stringContaining('port 2222'),
    ]);
    expect(await verify({ 'upload-accounts': [up, account('degraded', 'No FTPS on node-2')] })).toEqual([
      'Upload accounts: No FTPS on node-2',
      expect.stringContaining('port 2222'),
      'These parts of the site do not work: upload accounts.',
    ]);
  });

  it('fails for a zone that is served, but whose delegation is broken', async () => {
    const zone = { spec: { domain: 'shop.example' }, status: { state: 'up', reason: 'It is served.' } };
    expect(await verify({ 'dns-zones': [zone] })).toEqual([
      'DNS zone shop.example: It is served.',
      'The DS record does not match.',
      'These parts of the site do not work: DNS.',
    ]);
  });

  it('reports all faults at once, but not that of a disabled job', async () => {
    const databases = [{ name: 'shop_wp', status: { state: 'over-quota', reason: 'It is full.' } }];
    expect(
      await verify(
        { databases, 'cron-jobs': [failedJob('old', false), failedJob('feed', true)] },
        { https: 'failing' },
      ),
    ).toEqual([
      'Automatic HTTPS: The CA is down.',
      'Database shop_wp: It is full.',
      'Cron job feed: last run failed',
      'These parts of the site do not work: certificate, databases, cron jobs.',
    ]);
  });
});
