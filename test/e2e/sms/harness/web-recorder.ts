import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** A web server that records its requests, in the place of an application or a provider. */
export class WebRecorder {
  readonly requests: { path: string; query: Record<string, string>; headers: IncomingHttpHeaders; body: string }[] = [];
  answer = '';
  host = '';
  private readonly server = createServer((request, response) => {
    const { pathname: path, searchParams } = new URL(request.url ?? '', this.url);
    void text(request).then((body) => {
      this.requests.push({ path, query: Object.fromEntries(searchParams), headers: request.headers, body });
      response.end(this.answer);
    });
  });

  get url(): string {
    return `http://${this.host}`;
  }

  async start(): Promise<this> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    this.host = `127.0.0.1:${(this.server.address() as AddressInfo).port}`;
    return this;
  }

  queriesTo(path: string): Record<string, string>[] {
    return this.requests.filter((request) => request.path === path).map(({ query }) => query);
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }
}
