import { createHash, createHmac } from 'node:crypto';
import type { BackupLocation } from '#libs/contracts';

type Bucket = Extract<BackupLocation, { kind: 's3' }>;
type LocatedBucket = Bucket & { readonly region: string };
type Headers = Readonly<Record<string, string>>;

interface Answer {
  readonly status: number;
  readonly body: string;
}

const hash = (text: string): string => createHash('sha256').update(text).digest('hex');
const hmac = (key: string | Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();

const DEFAULT_REGION = 'us-east-1';

/** Renames an object below the bucket's prefix. S3 can only copy it and delete the original. */
export async function renameObject(given: Bucket, from: string, to: string, signal: AbortSignal): Promise<void> {
  const bucket = await addRegion(given, signal);
  const [source, target] = [new URL(`${bucket.url}/${from}`), new URL(`${bucket.url}/${to}`)];
  assertSucceeded(await send(bucket, 'PUT', target, signal, { 'x-amz-copy-source': source.pathname }));
  assertSucceeded(await send(bucket, 'DELETE', source, signal));
}

/** Lists the names that objects have directly below the bucket's prefix, as if they were directories. */
export async function listPrefixes(given: Bucket, signal: AbortSignal): Promise<string[]> {
  const bucket = await addRegion(given, signal);
  const { root, prefix } = splitUrl(bucket);
  root.search = new URLSearchParams({ delimiter: '/', 'list-type': '2', prefix }).toString();
  const answer = await send(bucket, 'GET', root, signal);
  assertSucceeded(answer);
  if (readElement(answer, 'IsTruncated') === 'true') throw new Error(`${bucket.url} has too many directories`);
  const found = answer.body.matchAll(/<CommonPrefixes>\s*<Prefix>([^<]*)\/<\/Prefix>/g);
  return [...found].map(([, path = '']) => path.slice(prefix.length));
}

function splitUrl({ url }: Bucket): { readonly root: URL; readonly prefix: string } {
  const [, name = '', ...path] = new URL(url).pathname.split('/');
  return { root: new URL(`/${name}`, url), prefix: path.map((part) => `${part}/`).join('') };
}

/** Asks the server for a region that is not set, as restic does. A server that refuses the question may still name it. */
async function addRegion(bucket: Bucket, signal: AbortSignal): Promise<LocatedBucket> {
  if (bucket.region !== undefined) return { ...bucket, region: bucket.region };
  const url = new URL('?location=', splitUrl(bucket).root);
  const answer = await send({ ...bucket, region: DEFAULT_REGION }, 'GET', url, signal);
  const region = readElement(answer, 'LocationConstraint') ?? readElement(answer, 'Region') ?? DEFAULT_REGION;
  return { ...bucket, region: region === 'EU' ? 'eu-west-1' : region };
}

const readElement = ({ body }: Answer, name: string): string | undefined =>
  new RegExp(String.raw`<${name}\b[^>]*>([\w-]+)<`).exec(body)?.[1];

/** A copy can fail after the status 200 was sent. */
function assertSucceeded(answer: Answer): void {
  const code = readElement(answer, 'Code');
  if (answer.status >= 300 || code !== undefined) throw new Error(`The S3 server answered ${code ?? answer.status}`);
}

async function send(
  bucket: LocatedBucket,
  method: string,
  url: URL,
  signal: AbortSignal,
  given: Headers = {},
): Promise<Answer> {
  const response = await fetch(url, {
    method,
    headers: signRequest(bucket, method, url, given),
    redirect: 'manual',
    signal,
  });
  return { status: response.status, body: await response.text() };
}

/** Adds AWS Signature Version 4 to the headers of a request without a body. The query must be sorted by name. */
function signRequest(bucket: LocatedBucket, method: string, url: URL, given: Headers): Headers {
  const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const headers = { ...given, host: url.host, 'x-amz-content-sha256': hash(''), 'x-amz-date': time };
  const sorted = Object.entries(headers).sort(([one], [other]) => (one < other ? -1 : 1));
  const names = sorted.map(([name]) => name).join(';');
  const request = [
    method,
    url.pathname,
    url.search.slice(1),
    ...sorted.map((header) => header.join(':')),
    '',
    names,
    hash(''),
  ];
  const scope = [time.slice(0, 8), bucket.region, 's3', 'aws4_request'];
  const key = scope.reduce<string | Buffer>((former, part) => hmac(former, part), `AWS4${bucket.secretAccessKey}`);
  const signature = hmac(key, ['AWS4-HMAC-SHA256', time, scope.join('/'), hash(request.join('\n'))].join('\n'));
  const credential = [bucket.accessKeyId, ...scope].join('/');
  return {
    ...headers,
    authorization: `AWS4-HMAC-SHA256 Credential=${credential}, SignedHeaders=${names}, Signature=${signature.toString('hex')}`,
  };
}
