import type { LoggerService } from '@nestjs/common';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { type IncomingMessage, Server as PlainServer, type ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { messageOf } from '#libs/errors';
import type { TlsKeyPair } from '../configuration/configuration.js';
import { type HttpParts, openHttp } from './http-app.js';

const closeAfter = (_request: IncomingMessage, response: ServerResponse): void =>
  void response.setHeader('connection', 'close');

/** Listens for clients of the HTTP API, with and without TLS. */
export class HttpListener {
  private app: NestFastifyApplication | null = null;
  private secure: Server | null = null;
  private readonly furtherPorts = new Map<number, PlainServer>();
  private shown: TlsKeyPair | null = null;

  constructor(
    private readonly parts: HttpParts,
    private readonly complain: (complaint: string) => void,
  ) {}

  async listen(port: number, logger: LoggerService | false): Promise<number> {
    this.app = await openHttp(this.parts, port, logger);
    return (this.app.getHttpServer().address() as AddressInfo).port;
  }

  /** Serves HTTPS while there is a certificate. If the port was in use, the next call tries again. */
  updateHttps(port: number, keyPair: TlsKeyPair | null): void {
    if (keyPair === null) {
      this.secure?.close();
      this.secure = null;
    } else if (this.secure === null) this.openSecure(port, keyPair);
    else if (keyPair !== this.shown) this.secure.setSecureContext(keyPair);
    this.shown = keyPair;
  }

  /** Also serves HTTP on exactly these ports. If a port was in use, the next call tries again. */
  updateFurtherPorts(ports: ReadonlySet<number>): void {
    const main = this.app?.getHttpServer();
    for (const [port, server] of this.furtherPorts)
      if (!ports.has(port) && this.furtherPorts.delete(port)) server.close();
    for (const port of ports) {
      if (main === undefined || this.furtherPorts.has(port)) continue;
      const server = new PlainServer({ keepAliveTimeout: main.keepAliveTimeout }, (request, response) =>
        main.emit('request', request, response),
      );
      this.furtherPorts.set(port, server);
      server.listen(port).on('error', (error) => {
        if (!server.listening) this.furtherPorts.delete(port);
        this.complain(`Cannot serve HTTP on port ${port}: ${messageOf(error)}`);
      });
    }
  }

  /**
   * Turns HTTP keep-alive on or off. While it is off, each response closes its connection, so that the director chooses
   * a gateway again for the client's next request.
   */
  keepAlive(isWanted: boolean): void {
    const server = this.app?.getHttpServer().off('request', closeAfter);
    if (!isWanted) server?.prependListener('request', closeAfter);
  }

  closeIdle(): void {
    this.app?.getHttpServer().closeIdleConnections();
    for (const server of [this.secure, ...this.furtherPorts.values()]) server?.closeIdleConnections();
  }

  async stop(): Promise<void> {
    this.secure?.close();
    this.updateFurtherPorts(new Set());
    await this.app?.close();
  }

  private openSecure(port: number, keyPair: TlsKeyPair): void {
    const plain = this.app?.getHttpServer();
    if (plain === undefined) return;
    const { keepAliveTimeout } = plain;
    const secure = createServer({ ...keyPair, keepAliveTimeout }, (request, response) =>
      plain.emit('request', request, response),
    );
    this.secure = secure.listen(port).on('error', (error) => {
      if (!secure.listening) this.secure = null;
      this.complain(`Cannot serve HTTPS on port ${port}: ${messageOf(error)}`);
    });
  }
}
