import { once } from 'node:events';
import { connect, type TLSSocket } from 'node:tls';
import { frameOf, FrameReader, peerReply, type PeerRequest, type SmsGatewayFile } from '#libs/contracts';
import { nodeServerName } from '#libs/pki';

export type NodeCredentials = Pick<SmsGatewayFile, 'clusterId' | 'caPem' | 'certificatePem' | 'keyPem'>;

export interface PeerAddress {
  readonly machineId: string;
  readonly addresses: readonly string[];
  readonly port: number;
}

interface Call {
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: Error) => void;
}

const CONNECT_MS = 2000;

/** A connection to the peer port of a gateway, with mutual TLS. */
export class PeerConnection {
  private readonly calls = new Map<number, Call>();
  private lastCall = 0;

  private constructor(private readonly socket: TLSSocket) {
    const reader = new FrameReader();
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      try {
        reader.push(chunk, (frame) => this.handleReply(frame));
      } catch {
        this.close();
      }
    });
    socket.on('close', () => {
      for (const { reject } of this.calls.values()) reject(new Error('the connection to the gateway broke'));
    });
  }

  /** Tries all addresses at once, and keeps the first at which the right node answers. */
  static async open(
    { clusterId, caPem: ca, certificatePem: cert, keyPem: key }: NodeCredentials,
    { machineId, addresses, port }: PeerAddress,
  ): Promise<PeerConnection> {
    const servername = nodeServerName(machineId, clusterId);
    const sockets = addresses.map((host) =>
      connect({ host, port, ca, cert, key, servername }).on('error', () => undefined),
    );
    const attempts = sockets.map(async (socket) => {
      await once(socket, 'secureConnect', { signal: AbortSignal.timeout(CONNECT_MS) });
      return socket;
    });
    const first = await Promise.any(attempts).catch(() => null);
    for (const socket of sockets) if (socket !== first) socket.destroy();
    if (first === null) throw new Error(`the SMS gateway does not answer on port ${port}`);
    return new PeerConnection(first);
  }

  get isOpen(): boolean {
    return !this.socket.destroyed;
  }

  /** Closes the connection if there is no answer within `timeoutMs`. */
  request(request: PeerRequest, timeoutMs?: number): Promise<unknown> {
    if (!this.isOpen) return Promise.reject(new Error('the connection to the gateway is closed'));
    this.lastCall += 1;
    const call = this.lastCall;
    const timer = timeoutMs === undefined ? undefined : setTimeout(() => this.close(), timeoutMs);
    this.socket.write(frameOf({ call, request }));
    return new Promise((resolve, reject) => this.calls.set(call, { resolve, reject })).finally(() => {
      clearTimeout(timer);
      this.calls.delete(call);
    });
  }

  close(): void {
    this.socket.destroy();
  }

  private handleReply(frame: unknown): void {
    const { call, answer, fault } = peerReply.parse(frame);
    if (fault === undefined) this.calls.get(call)?.resolve(answer);
    else this.calls.get(call)?.reject(new Error(fault));
  }
}
