import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, ListenOptions } from 'node:net';
import { text } from 'node:stream/consumers';
import { Account, type ModelRequest, type ModelResponse } from './account.js';
import { CloudApi } from './cloud-api.js';
import { RobotApi } from './robot-api.js';

/** A model of Hetzner's APIs, written from their documentation. Cloud is served below `/v1`, and Robot at the root. */
export class HetznerModel extends Account {
  /** The answered requests, oldest first. */
  readonly calls: { readonly method: string; readonly from: string; readonly status: number }[] = [];
  readonly robot = new RobotApi(this);
  private readonly cloud = new CloudApi(this);
  private readonly server = createServer((request, response) => {
    this.serve(request, response).catch(() => response.destroy());
  });

  /** Listens on a TCP port or a Unix socket. */
  async listen(options: ListenOptions = { host: '127.0.0.1', port: 0 }): Promise<this> {
    await once(this.server.listen(options), 'listening');
    return this;
  }

  get robotEndpoint(): string {
    const { address, port } = this.server.address() as AddressInfo;
    return `http://${address}:${port}`;
  }

  get cloudEndpoint(): string {
    return `${this.robotEndpoint}/v1`;
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  /** Answers a request without a network. */
  async answer(request: ModelRequest): Promise<ModelResponse> {
    const api = request.url.pathname.startsWith('/v1/') ? this.cloud : this.robot;
    const response = this.fault === 'down' ? { status: 503, body: 'Service Unavailable' } : await api.answer(request);
    this.calls.push({ method: request.method, from: request.from, status: response.status });
    return response;
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (this.fault === 'hanging') return;
    const { status, body } = await this.answer({
      method: request.method ?? '',
      url: new URL(request.url ?? '', 'http://model'),
      authorization: request.headers.authorization ?? '',
      from: request.socket.remoteAddress ?? '',
      body: await text(request),
    });
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  }
}
