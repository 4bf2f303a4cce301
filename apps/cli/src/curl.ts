import { isUpload, parseEndpoint } from '#libs/api-client';

/** Thrown when `--curl` has printed a modifying request instead of sending it. */
export class NotSent extends Error {
  override readonly name = 'NotSent';
}

export interface CurlPlace {
  readonly url: string;
  readonly caFile: string | null;
}

/** Matches the names of fields whose values must not be printed. */
const SECRET = /password|secret|(^|[a-z])key$|^joinKey$|^pin$|^code$|^token$/i;
const HEADERS = ['accept', 'content-type', 'if-match', 'idempotency-key', 'prefer', 'last-event-id'];

/** Prints a request as a curl command. Throws `NotSent` if the request would change something. */
export async function showCurl(request: Request, place: CurlPlace, print: (text: string) => void): Promise<void> {
  const body = request.body === null || isUpload(request) ? null : await request.clone().text();
  print(curlOf(request, body, place));
  const isDryRun = new URL(request.url).searchParams.get('dryRun') === 'true';
  if (request.method !== 'GET' && !isDryRun) throw new NotSent();
}

/** Builds the curl command for a request. It refers to DIRECTORATE_TOKEN, so the token itself is never printed. */
export function curlOf(request: Request, body: string | null, { url, caFile }: CurlPlace): string {
  const { socketPath } = parseEndpoint(url);
  const headers = HEADERS.flatMap((name) => {
    const value = request.headers.get(name);
    return value === null ? [] : [`-H ${quoted(`${name}: ${value}`)}`];
  });
  const words = [
    'curl --silent --show-error --fail-with-body',
    ...(request.method === 'GET' ? [] : [`-X ${request.method}`]),
    ...(socketPath === null ? [] : [`--unix-socket ${quoted(socketPath)}`]),
    ...(caFile === null ? [] : [`--cacert ${quoted(caFile)}`]),
    ...(request.headers.has('authorization') ? ['-H "Authorization: Bearer $DIRECTORATE_TOKEN"'] : []),
    ...headers,
    ...(body === null || body === '' ? [] : [`--data ${quoted(withoutSecrets(body))}`]),
    ...(isUpload(request) ? ['--upload-file FILE'] : []),
    quoted(request.url),
  ];
  return words.join(' ');
}

const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

function withoutSecrets(body: string): string {
  try {
    const hidden = (name: string, value: unknown): unknown =>
      typeof value === 'string' && SECRET.test(name) ? '…' : value;
    return JSON.stringify(JSON.parse(body, hidden));
  } catch {
    return '…';
  }
}
