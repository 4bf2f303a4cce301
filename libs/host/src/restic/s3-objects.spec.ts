import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { renameObject } from './s3-objects.js';

const WRONG_REGION = '<Error><Code>AuthorizationHeaderMalformed</Code><Region>eu-central-1</Region></Error>';

/** The S3 server of the system specs accepts every region. This one accepts only its own, as Amazon's does. */
async function startBucket(locationStatus: number, locationBody: string) {
  const accepted: string[] = [];
  const server = createServer(({ method, url = '', headers }, response) => {
    if (url.startsWith('/bucket?location')) return void response.writeHead(locationStatus).end(locationBody);
    if (!headers.authorization?.includes('/eu-central-1/s3/')) return void response.writeHead(400).end(WRONG_REGION);
    accepted.push(`${method} ${url}`);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/bucket/prefix`;
  return { accepted, bucket: { kind: 's3', url, accessKeyId: 'id', secretAccessKey: 'secret' } as const };
}

describe(renameObject.name, () => {
  it.each([
    [200, '<LocationConstraint xmlns="http://s3.amazonaws.com/doc/2006-03-01/">eu-central-1</LocationConstraint>'],
    [400, WRONG_REGION],
  ])('signs for the region that the server names with the status %i', async (status, body) => {
    const { bucket, accepted } = await startBucket(status, body);
    await renameObject(bucket, 'main/old', 'main/new', AbortSignal.timeout(60_000));
    expect(accepted).toEqual(['PUT /bucket/prefix/main/new', 'DELETE /bucket/prefix/main/old']);
  });

  it('deletes nothing if the copy is refused', async () => {
    const { bucket, accepted } = await startBucket(403, '<Error><Code>AccessDenied</Code></Error>');
    const renaming = renameObject(bucket, 'main/old', 'main/new', AbortSignal.timeout(60_000));
    await expect(renaming).rejects.toThrow('AuthorizationHeaderMalformed');
    expect(accepted).toEqual([]);
  });
});
