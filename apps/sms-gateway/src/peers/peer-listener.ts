import { createServer, type Server, type TLSSocket } from 'node:tls';
import { frameOf, FrameReader, peerCall, peerRequest, type PeerRequest, type SmsGatewayFile } from '#libs/contracts';
import { messageOf } from '#libs/errors';

export interface PeerListenerOptions {
  readonly file: () => SmsGatewayFile;
  readonly answer: (peerId: string, request: PeerRequest) => unknown;
  readonly complain: (complaint: string) => void;
}

/** Gateways report twice a second, so a connection that is silent for this long is dead. */
const SILENT_MS = 10_000;

/** Listens for the other gateways and for this node's agent. The client certificate identifies the node. */
export class PeerListener {
  private server: Server | null = null;
  private certificatePem = '';
  private readonly sockets = new Set<TLSSocket>();
  /** The connection on which each gateway last reported. */
  private readonly reporting = new Map<string, TLSSocket>();

  constructor(private readonly options: PeerListenerOptions) {}

  /** Opens the port, or loads a renewed certificate. If the port was in use, the next call tries again. */
  update(): void {
    const { machineId, section, caPem: ca, certificatePem: cert, keyPem: key } = this.options.file();
    const port = section.gateways.find((gateway) => gateway.machineId === machineId)?.peer?.port;
    if (cert !== this.certificatePem) this.server?.setSecureContext({ ca, cert, key });
    this.certificatePem = cert;
    if (port === undefined || this.server !== null) return;
    const settings = { ca, cert, key, requestCert: true, rejectUnauthorized: true, handshakeTimeout: SILENT_MS };
    const server = createServer(settings, (socket) => this.acceptConnection(socket));
    server.on('tlsClientError', (_error, socket) => socket.destroy());
    this.server = server.listen(port).on('error', (error) => {
      if (!server.listening) this.server = null;
      this.options.complain(`Cannot listen for other gateways on port ${port}: ${messageOf(error)}`);
    });
  }

  stop(): void {
    this.server?.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private acceptConnection(socket: TLSSocket): void {
    const [peerId, reader] = [String(socket.getPeerCertificate().subject.CN), new FrameReader()];
    this.sockets.add(socket);
    socket.setNoDelay(true);
    socket.setTimeout(SILENT_MS, () => socket.destroy());
    socket.on('error', () => undefined).on('close', () => this.sockets.delete(socket));
    socket.on('data', (chunk: Buffer) => {
      try {
        if (!this.options.file().section.gateways.some(({ machineId }) => machineId === peerId))
          throw new Error('that node runs no gateway');
        reader.push(chunk, (frame) => void this.handleCall(socket, peerId, peerCall.parse(frame)));
      } catch (error) {
        this.options.complain(`A request of the node ${peerId} was refused: ${messageOf(error)}`);
        socket.destroy();
      }
    });
  }

  private async handleCall(
    socket: TLSSocket,
    peerId: string,
    { call, request: given }: { call: number; request: unknown },
  ): Promise<void> {
    try {
      const request = peerRequest.parse(given);
      if (request.verb === 'status' && this.reporting.get(peerId) !== socket) {
        // A late report on the abandoned connection must not cancel a newer promise.
        this.reporting.get(peerId)?.destroy();
        this.reporting.set(peerId, socket);
      }
      socket.write(frameOf({ call, answer: await this.options.answer(peerId, request) }));
    } catch (error) {
      socket.write(frameOf({ call, fault: messageOf(error).slice(0, 300) }));
    }
  }
}
