import { queryOptions } from '@tanstack/react-query';
import { ApiProblem, problemFrom, type Schemas } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';
import { answerOf, api, readCsrfToken } from './client.js';
import { WORK_EVENT } from './session.js';

export interface UploadOptions {
  /** The ETag of the file to replace, or `*`. Without it, the file must be new. */
  readonly replaces?: string | undefined;
  readonly signal?: AbortSignal;
  readonly onProgress?: (sentBytes: number) => void;
}

type Method = 'PUT' | 'POST';

/** Browsers report an error only after sending the whole file, so files above this size are checked first. */
const UNANNOUNCED_BYTES = 4 * 2 ** 20;

export const siteFileUrl = (siteId: string, path: string): string =>
  `${'/api/v1/sites/{id}/files/content'.replace('{id}', siteId)}?path=${encodeURIComponent(path)}`;

export const importFileUrl = (nodeId: string, name: string): string =>
  `${'/api/v1/nodes/{id}/import-files/content'.replace('{id}', nodeId)}?path=${encodeURIComponent(name)}`;

export const importFilesQuery = (id: string) =>
  queryOptions({
    queryKey: ['import-files', id],
    queryFn: () => answerOf(api.GET('/api/v1/nodes/{id}/import-files', { params: { path: { id } } })),
    gcTime: 0,
    retry: false,
    meta: { isStill: true },
  });

/** Uploads a file, and returns its ETag. It waits while the user is over the rate limit. */
export async function uploadFile(url: string, contents: Blob, options: UploadOptions): Promise<string | null> {
  if (contents.size > UNANNOUNCED_BYTES)
    await sendPatiently('PUT', `${url}&checkBytes=${contents.size}`, null, options);
  return (await sendPatiently('PUT', url, contents, options)).getResponseHeader('etag');
}

/** Uploads a package for a rolling upgrade. The manager answers when it has checked the package. */
export async function uploadPackage(file: File, options: UploadOptions): Promise<Schemas['UpgradePackageView']> {
  const url = `/api/v1/upgrade-packages?name=${encodeURIComponent(file.name)}`;
  return (await sendPatiently('POST', url, file, options)).response as Schemas['UpgradePackageView'];
}

async function sendPatiently(
  method: Method,
  url: string,
  contents: Blob | null,
  options: UploadOptions,
): Promise<XMLHttpRequest> {
  for (;;) {
    const request = await send(method, url, contents, options);
    if (request.status < 300) return request;
    if (request.status !== 429) throw problemFrom(request.status, request.response);
    await waitAsAsked(request.getResponseHeader('retry-after'));
  }
}

/** Creates an empty directory of an upload. It waits while the user is over the rate limit. */
export async function uploadDirectory(id: string, path: string, signal: AbortSignal): Promise<unknown> {
  for (;;) {
    const call = api.POST('/api/v1/sites/{id}/files/make-directory', {
      params: { path: { id } },
      body: { path },
      signal,
    });
    const { status, headers } = (await call).response;
    if (status !== 429) return answerOf(call);
    await waitAsAsked(headers.get('retry-after'));
  }
}

const waitAsAsked = (retryAfter: string | null): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, (Number(retryAfter) || 1) * 1000));

/** `fetch` does not report the progress of an upload. */
function send(method: Method, url: string, contents: Blob | null, options: UploadOptions): Promise<XMLHttpRequest> {
  const { replaces, signal, onProgress } = options;
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const request = new XMLHttpRequest();
    const abort = (): void => request.abort();
    signal?.addEventListener('abort', abort);
    request.open(method, url);
    request.responseType = 'json';
    request.setRequestHeader('x-csrf-token', readCsrfToken() ?? '');
    if (replaces !== undefined) request.setRequestHeader('if-match', replaces);
    request.upload.addEventListener('progress', ({ loaded }) => {
      window.dispatchEvent(new Event(WORK_EVENT));
      onProgress?.(loaded);
    });
    request.addEventListener('loadend', () => {
      signal?.removeEventListener('abort', abort);
      if (request.status === 0) reject(describeProblem(texts.files.interrupted));
      else resolve(request);
    });
    request.send(contents);
  });
}

/** Wraps a message in an `ApiProblem`, because `ProblemCard` shows any other error as a lost connection. */
export const describeProblem = (message: string): ApiProblem =>
  new ApiProblem(400, 'invalid-input', message, undefined, [], undefined);

export function startDownload(url: string): void {
  Object.assign(document.createElement('a'), { href: url, download: '' }).click();
}
