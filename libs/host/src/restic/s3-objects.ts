import { createHash, createHmac } from 'node:crypto';
import type { BackupLocation } from '#libs/contracts';

type Bucket = Extract<BackupLocation, { kind: 's3' }>;
type Headers = Readonly<Record<string, string>>;

const hash = (text: string): string => createHash('sha256').update(text).digest('hex');
const hmac = (key: string | Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

/** Renames an object below the bucket's prefix. S3 can only copy it and delete the original. */
export async function renameObject(bucket: Bucket, from: string, to: string, signal: AbortSignal): Promise<void> {
  const [source, target] = [new URL(`${bucket.url}/${from}`), new URL(`${bucket.url}/${to}`)];
  const send = async (method: string, url: URL, headers: Headers): Promise<void> => {
    const signed = signRequest(bucket, method, url, headers);
    const response = await fetch(url, { method, headers: signed, redirect: 'error', signal });
    // A copy can fail after the status 200 was sent.
    const code = /<Code>(\w+)/.exec(await response.text())?.[1];
    if (!response.ok || code !== undefined) throw new Error(`The S3 server answered ${code ?? response.status}`);
  };
  await send('PUT', target, { 'x-amz-copy-source': source.pathname });
  await send('DELETE', source, {});
}

/** Adds AWS Signature Version 4 to the headers of a request without a body. */
function signRequest(bucket: Bucket, method: string, url: URL, given: Headers): Headers {
  const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const headers = { ...given, host: url.host, 'x-amz-content-sha256': hash(''), 'x-amz-date': time };
  const sorted = Object.entries(headers).sort(([one], [other]) => (one < other ? -1 : 1));
  const names = sorted.map(([name]) => name).join(';');
  const request = [method, url.pathname, '', ...sorted.map((header) => header.join(':')), '', names, hash('')];
  const scope = [time.slice(0, 8), bucket.region ?? 'us-east-1', 's3', 'aws4_request'];
  const key = scope.reduce<string | Buffer>((former, part) => hmac(former, part), `AWS4${bucket.secretAccessKey}`);
  const signature = hmac(key, ['AWS4-HMAC-SHA256', time, scope.join('/'), hash(request.join('\n'))].join('\n'));
  const credential = [bucket.accessKeyId, ...scope].join('/');
  return {
    ...headers,
    authorization: `AWS4-HMAC-SHA256 Credential=${credential}, SignedHeaders=${names}, Signature=${signature.toString('hex')}`,
  };
}
