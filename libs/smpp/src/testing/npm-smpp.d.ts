/** Types for the parts of the npm package `smpp` that the interoperability tests use. */
declare module 'smpp' {
  import type { Server } from 'node:net';

  export interface PeerPdu {
    readonly command: string;
    readonly command_status: number;
    readonly message_id?: string;
    readonly source_addr?: string;
    readonly destination_addr?: string;
    readonly esm_class?: number;
    readonly registered_delivery?: number;
    readonly short_message?: { readonly message: string | Buffer; readonly udh?: readonly Buffer[] };
    response(fields?: object): PeerPdu;
  }

  type Ask = (fields: object, answered: (pdu: PeerPdu) => void) => void;

  export interface PeerSession {
    readonly socket: { write(octets: Uint8Array): void };
    on(event: string, heard: (pdu: PeerPdu) => void): void;
    once(event: string, heard: (pdu: PeerPdu) => void): void;
    send(pdu: PeerPdu): void;
    readonly bind_transceiver: Ask;
    readonly submit_sm: Ask;
    readonly deliver_sm: Ask;
    readonly enquire_link: Ask;
    readonly unbind: Ask;
    close(): void;
    destroy(): void;
  }

  const smpp: {
    createServer(options: object, connected: (session: PeerSession) => void): Server;
    connect(options: { readonly url: string }, connected: () => void): PeerSession;
  };
  export default smpp;
}
