import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { decode, encode, type StringAnswer } from 'dns-packet';

const NO_SUCH_NAME = 3;

/** A DNS server on a loopback port. It never answers for names that contain one of `silentFor`. */
export class NameServer {
  readonly askedNames: string[] = [];
  readonly silentFor: string[] = [];
  private readonly records: StringAnswer[] = [];

  private constructor(private readonly socket: Socket) {
    socket.on('message', (bytes, from) => {
      const query = decode(bytes);
      const { name = '', type } = query.questions?.[0] ?? {};
      this.askedNames.push(name);
      if (this.silentFor.some((part) => name.includes(part))) return;
      const known = this.records.filter((record) => record.name.toLowerCase() === name.toLowerCase());
      const answers = known.filter((record) => record.type === type).map((record) => ({ ...record, name }));
      const flags = known.length === 0 ? NO_SUCH_NAME : 0;
      socket.send(encode({ ...query, type: 'response', flags, answers }), from.port, from.address);
    });
  }

  static async start(): Promise<NameServer> {
    const socket = createSocket('udp4').bind(0, '127.0.0.1');
    await once(socket, 'listening');
    return new NameServer(socket);
  }

  get address(): string {
    return `127.0.0.1:${this.socket.address().port}`;
  }

  add(type: 'A' | 'AAAA' | 'PTR', name: string, data: string): void {
    this.records.push({ type, name, data });
  }

  /** Gives an IPv4 address a name, which leads back to `forward`. */
  addHost(address: string, name: string, forward = address): void {
    this.add('PTR', `${address.split('.').reverse().join('.')}.in-addr.arpa`, name);
    this.add('A', name, forward);
  }

  stop(): void {
    this.socket.close();
  }
}
