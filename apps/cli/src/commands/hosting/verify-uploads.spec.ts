import { describe, expect, it } from 'vitest';
import { messageOf } from '#libs/errors';
import type { Session } from '../../session.js';
import { verifyUploads } from './verify-uploads.js';

/** Returns the notes and the error of a run against a manager that answers like this. */
async function verify(status: number, ...accounts: { state: string; reason: string }[]): Promise<string[]> {
  const notes: string[] = [];
  const items = accounts.map((condition) => ({ status: { ...condition, address: '127.0.0.1', port: 2222 } }));
  const api = { GET: () => Promise.resolve({ response: new Response(null, { status }), data: { items } }) };
  const session = { api, printer: { note: (text: string) => notes.push(text) } } as unknown as Session;
  await verifyUploads(session, 'shop').catch((error: unknown) => notes.push(`failed: ${messageOf(error)}`));
  return notes;
}

describe('sites verify', () => {
  it.each([200, 404])('says nothing about uploads without an account, if the manager answers %i', async (status) => {
    expect(await verify(status)).toEqual([]);
  });

  it('fails with the reason of the account that is not served', async () => {
    const up = { state: 'up', reason: 'Every app server accepts logins.' };
    expect(await verify(200, up)).toEqual([`Upload accounts: ${up.reason}`, expect.stringContaining('port 2222')]);
    expect(await verify(200, up, { state: 'degraded', reason: 'No FTPS on node-2' })).toEqual([
      'Upload accounts: No FTPS on node-2',
      expect.stringContaining('port 2222'),
      'failed: Not every node serves the upload accounts.',
    ]);
  });
});
