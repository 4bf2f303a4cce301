import smpp, { type PeerPdu, type PeerSession } from 'smpp';
import { sendRaw, type RawMessage } from './raw-message.js';
import { PASSWORD } from './sms-cluster.js';

/** An SMPP client of a gateway, built on the npm package `smpp`. */
export class SmppClient {
  isOpen = true;
  readonly heard: { readonly text: string; readonly from: string; readonly isReceipt: boolean }[] = [];

  private constructor(
    private readonly session: PeerSession,
    /** The status with which the gateway answered the bind. */
    readonly status: number,
  ) {
    session.on('deliver_sm', (pdu) => {
      const text = String(pdu.short_message?.message);
      this.heard.push({ text, from: pdu.source_addr ?? '', isReceipt: pdu.esm_class === 4 });
      session.send(pdu.response());
    });
    session.on('close', () => (this.isOpen = false));
    session.on('unbind', (pdu) => {
      session.send(pdu.response());
      session.close();
    });
  }

  static bind(port: number, password = PASSWORD): Promise<SmppClient> {
    return new Promise((resolve, reject) => {
      const session = smpp.connect({ url: `smpp://127.0.0.1:${port}` }, () => {
        session.bind_transceiver({ system_id: 'shop', password }, ({ command_status: status }) =>
          resolve(new SmppClient(session, status)),
        );
      });
      session.on('error', reject);
    });
  }

  submit(fields: object): Promise<PeerPdu> {
    const all = { source_addr: 'Shop', dest_addr_ton: 1, dest_addr_npi: 1, registered_delivery: 1, ...fields };
    return new Promise((resolve) => this.session.submit_sm(all, resolve));
  }

  submitRaw(message: Partial<RawMessage>): Promise<number> {
    return sendRaw(this.session, 'submit_sm', message);
  }

  close(): void {
    this.session.destroy();
  }
}
