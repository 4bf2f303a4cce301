import { isReplyFrom, requestFrame } from '#libs/net';
import { loadLibc } from '../sockets/libc.js';
import { PacketSocket } from '../sockets/packet-socket.js';
import { ARP } from './segment-question.js';

/** Asks again and again by ARP whether an IPv4 address answers. Unlike a ping, that works where this machine has the address too. */
export class AddressPulse {
  private socket: PacketSocket | null = null;

  constructor(private readonly address: string) {}

  /** Whether another machine has answered since the last beat; asks anew. A device that is down hears nothing. */
  beat(from: { readonly device: string; readonly address: string; readonly mac: string }): boolean {
    let hasAnswer = false;
    try {
      this.socket ??= new PacketSocket(loadLibc(), from.device, ARP);
      for (let frame = this.socket.receive(); frame !== null; frame = this.socket.receive()) {
        hasAnswer ||= isReplyFrom(frame, this.address, from.mac);
      }
      this.socket.send(requestFrame(this.address, from));
    } catch {
      this.close();
    }
    return hasAnswer;
  }

  close(): void {
    this.socket?.close();
    this.socket = null;
  }
}
