import { ApiProblem } from '#libs/api-client/browser';
import { siteFileUrl, uploadDirectory, uploadFile } from '../../../api/files.js';
import { texts } from '../../../texts/index.js';
import type { LocalFile } from './dropped-files.js';

export interface Upload extends LocalFile {
  state: 'waiting' | 'sending' | 'done' | 'exists' | 'failed';
  sentBytes: number;
  replaces?: '*';
  failure?: string;
}

/** A browser has six connections to the manager, and the rest of the panel needs some. */
const PARALLEL = 3;
const queues = new Map<string, UploadQueue>();

/** The uploads to one site. They go on while the user is on other pages of the panel. */
export class UploadQueue {
  private uploads: readonly Upload[] = [];
  private cancellation = new AbortController();
  private readonly listeners = new Set<() => void>();

  private constructor(private readonly siteId: string) {
    window.addEventListener('beforeunload', (event) => {
      if (this.list('sending').length > 0) event.preventDefault();
    });
  }

  static forSite(siteId: string): UploadQueue {
    const queue = queues.get(siteId) ?? new UploadQueue(siteId);
    queues.set(siteId, queue);
    return queue;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly getSnapshot = (): readonly Upload[] => this.uploads;

  list(state: Upload['state']): Upload[] {
    return this.uploads.filter((upload) => upload.state === state);
  }

  add(files: readonly LocalFile[]): void {
    if (this.list('sending').length === 0) this.dismiss('done');
    this.uploads = this.uploads.concat(files.map((file) => ({ ...file, state: 'waiting', sentBytes: 0 })));
    this.advance();
  }

  repeat(state: 'exists' | 'failed'): void {
    for (const upload of this.list(state)) {
      [upload.state, upload.sentBytes] = ['waiting', 0];
      if (state === 'exists') upload.replaces = '*';
    }
    this.advance();
  }

  dismiss(state: Upload['state']): void {
    this.uploads = this.uploads.filter((upload) => upload.state !== state);
    this.notify();
  }

  cancel(): void {
    for (const upload of this.list('waiting')) [upload.state, upload.failure] = ['failed', texts.files.cancelled];
    this.cancellation.abort();
    this.cancellation = new AbortController();
  }

  private advance(): void {
    for (const upload of this.list('waiting').slice(0, PARALLEL - this.list('sending').length)) void this.send(upload);
    this.notify();
  }

  private async send(upload: Upload): Promise<void> {
    const { path, file, replaces } = upload;
    const { signal } = this.cancellation;
    const onProgress = (sentBytes: number): void => {
      upload.sentBytes = sentBytes;
      this.notify();
    };
    upload.state = 'sending';
    try {
      if (file === null) await uploadDirectory(this.siteId, path, signal);
      else await uploadFile(siteFileUrl(this.siteId, path), file, { replaces, signal, onProgress });
      upload.state = 'done';
    } catch (error) {
      const problem = error instanceof ApiProblem ? error : null;
      if (problem?.code === 'name-taken') upload.state = file === null ? 'done' : 'exists';
      else upload.state = 'failed';
      upload.failure = signal.aborted ? texts.files.cancelled : (problem?.message ?? texts.files.interrupted);
    }
    upload.sentBytes = file?.size ?? 0;
    this.advance();
  }

  private notify(): void {
    this.uploads = [...this.uploads];
    for (const listener of this.listeners) listener();
  }
}
