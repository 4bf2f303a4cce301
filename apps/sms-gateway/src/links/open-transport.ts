import type { SmsLink } from '#libs/contracts';
import { HttpTransport } from './http/http-transport.js';
import { LoopbackTransport } from './loopback-transport.js';
import { ModemTransport } from './modem/modem-transport.js';
import { SmppTransport } from './smpp/smpp-transport.js';
import type { Transport, TransportEvents } from './transport.js';

/** Whether every gateway may use a link of this kind at the same time, because it has no binds and no devices. */
export const isSharedKind = ({ transport }: SmsLink): boolean =>
  transport.kind === 'http' || transport.kind === 'loopback';

/** Opens the transport of a link. The last parameter is the directory in which modems keep their files on this node. */
export function openTransport({ id, transport }: SmsLink, events: TransportEvents, modemDirectory: string): Transport {
  switch (transport.kind) {
    case 'smpp':
      return new SmppTransport(transport, events);
    case 'http':
      return new HttpTransport(transport, id);
    case 'loopback':
      return new LoopbackTransport(transport.delayMs, events);
    case 'modem':
      return new ModemTransport(transport, events, modemDirectory);
  }
}
