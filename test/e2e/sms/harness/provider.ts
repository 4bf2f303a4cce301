import { once } from 'node:events';
import type { AddressInfo, Server } from 'node:net';
import smpp, { type PeerPdu, type PeerSession } from 'smpp';
import type { SmsLink } from '#libs/contracts';
import { sendRaw, type RawMessage } from './raw-message.js';

export interface Sent {
  readonly id: string;
  readonly to: string;
  readonly text: string;
}

/** Handles a message, and returns the id for the response, or null to never respond. */
export type Answers = (
  message: Omit<Sent, 'id'>,
  pdu: PeerPdu,
  session: PeerSession,
) => string | null | Promise<string | null>;

/** An SMPP provider, built on the npm package `smpp`, that records everything it receives. */
export class Provider {
  readonly sent: Sent[] = [];
  binds = 0;
  mostBinds = 0;
  answers: Answers;
  private readonly sessions = new Set<PeerSession>();
  private server: Server | undefined;
  private count = 0;
  port = 0;

  constructor(answers?: Answers) {
    this.answers = answers ?? (() => this.newId());
  }

  newId(): string {
    this.count += 1;
    return (0xabc000 + this.count).toString(16);
  }

  /** Starts the provider. If `papers` has a certificate and key, the provider uses TLS. */
  async start(papers: { cert?: string; key?: string } = {}): Promise<this> {
    const server = smpp.createServer(papers, (session) => this.take(session)).listen(this.port, '127.0.0.1');
    await once(server, 'listening');
    this.port = (server.address() as AddressInfo).port;
    this.server = server;
    return this;
  }

  /** Returns the transport settings for a link to this provider, with at most `window` unanswered messages. */
  transport(window: number, more: object = {}): SmsLink['transport'] {
    return {
      kind: 'smpp',
      host: '127.0.0.1',
      port: this.port,
      tls: false,
      systemId: 'us',
      password: 'pw',
      systemType: '',
      mode: 'transceiver',
      binds: 1,
      window,
      idForm: 'auto',
      sourceTon: null,
      sourceNpi: null,
      ...more,
    };
  }

  /** Sends a delivery receipt in the format that most providers use. */
  receipt({ id, to }: Sent, state = 'DELIVRD', session = [...this.sessions][0]): void {
    const text = `id:${id} sub:001 dlvrd:001 submit date:2612211200 done date:2612211201 stat:${state} err:000 text:`;
    session?.deliver_sm(
      { source_addr: to, destination_addr: 'Shop', esm_class: 4, short_message: text },
      () => undefined,
    );
  }

  /** Delivers an inbound message from a phone. */
  phone(from: string, text: string | Buffer, more: object = {}): Promise<number> {
    return new Promise((resolve) => {
      const [session] = this.sessions;
      const fields = { source_addr: from, destination_addr: '447700900000', short_message: text, ...more };
      session?.deliver_sm(fields, (answer) => resolve(answer.command_status));
    });
  }

  deliverRaw(message: Partial<RawMessage>): Promise<number> {
    const [session] = this.sessions;
    if (session === undefined) throw new Error('The provider has no bind.');
    return sendRaw(session, 'deliver_sm', message);
  }

  async stop(): Promise<void> {
    for (const session of this.sessions) session.destroy();
    const { server } = this;
    if (server !== undefined) await new Promise((resolve) => server.close(resolve));
  }

  private take(session: PeerSession): void {
    this.sessions.add(session);
    session.on('error', () => undefined);
    session.on('bind_transceiver', (pdu) => {
      this.binds += 1;
      this.mostBinds = Math.max(this.mostBinds, this.binds);
      session.send(pdu.response({ system_id: 'provider' }));
    });
    session.on('unbind', (pdu) => session.send(pdu.response()));
    session.on('enquire_link', (pdu) => session.send(pdu.response()));
    session.on('close', () => {
      if (this.sessions.delete(session)) this.binds -= 1;
    });
    session.on('submit_sm', (pdu) => void this.submit(pdu, session));
  }

  private async submit(pdu: PeerPdu, session: PeerSession): Promise<void> {
    const message = { to: String(pdu.destination_addr), text: String(pdu.short_message?.message) };
    const id = await this.answers(message, pdu, session);
    if (id === null) return;
    this.sent.push({ ...message, id });
    session.send(pdu.response({ message_id: id }));
  }
}
