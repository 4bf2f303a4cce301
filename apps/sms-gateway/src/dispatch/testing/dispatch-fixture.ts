import type { ClaimedMessage, MessageStep, SmsLink, SmsRoute } from '#libs/contracts';
import { SmsRouter } from '#libs/sms';
import type { JournalClient } from '../../journal/journal-client.js';
import { GatewayLink } from '../../links/gateway-link.js';
import type { OutgoingMessage, SendOutcome, Transport } from '../../links/transport.js';
import { Spool } from '../../spool/spool.js';
import { Admission } from '../admission.js';
import { Claims } from '../claims.js';
import type { NewMessage } from '../../journal/new-message.js';
import { WriteBack } from '../write-back.js';

export const EPOCH = 7;

interface JournalCall {
  readonly verb: string;
  readonly body: object;
  readonly resolve: (answer: object) => void;
  readonly reject: (error: Error) => void;
}

/** Leaves each request pending until the spec answers it, so that the spec decides the order of events. */
export class ScriptedJournal {
  fault: string | null = null;
  epoch = EPOCH;
  readonly isExpelled = false;
  readonly pending: JournalCall[] = [];

  readonly request = ((verb: string, body: object): Promise<object> =>
    new Promise((resolve, reject) => this.pending.push({ verb, body, resolve, reject }))) as JournalClient['request'];

  /** Waits for the next request with this verb. */
  async next(verb: string): Promise<JournalCall> {
    for (let turn = 0; turn < 100; turn += 1) {
      const index = this.pending.findIndex((call) => call.verb === verb);
      const [call] = index < 0 ? [] : this.pending.splice(index, 1);
      if (call !== undefined) return call;
      await nextTurn();
    }
    throw new Error(`The journal got no ${verb} request`);
  }

  /** Stores the next batch of state changes, and returns it. */
  async storeSteps(refused: readonly string[] = []): Promise<MessageStep[]> {
    const { body, resolve } = await this.next('advance');
    resolve({ refused });
    await nextTurn();
    return (body as { steps: MessageStep[] }).steps;
  }
}

export class FakeProvider implements Transport {
  trouble: string | null = null;
  window = 10;
  readonly binds = 1;
  outcome: SendOutcome = { kind: 'sent', providerId: 'p1' };
  readonly sent: { readonly id: string; readonly sentPartIds: readonly string[] }[] = [];

  send({ id }: OutgoingMessage, sentPartIds: readonly string[] = []): Promise<SendOutcome> {
    this.sent.push({ id, sentPartIds });
    return Promise.resolve(this.outcome);
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  destroy(): void {
    this.trouble = 'it is closed';
  }
}

export interface DispatchFixture {
  readonly journal: ScriptedJournal;
  readonly first: { readonly link: GatewayLink; readonly provider: FakeProvider };
  readonly second: DispatchFixture['first'];
  readonly admission: Admission;
  readonly claims: Claims;
  readonly writeBack: WriteBack;
  readonly errors: unknown[];
}

export const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** The three stages of dispatch, with one route for British numbers that prefers the link `first` to `second`. */
export function createDispatch({ areLinksShared = true } = {}): DispatchFixture {
  const [first, second] = [holdLink('first', areLinksShared), holdLink('second', areLinksShared)];
  const links = { all: new Map([first, second].map(({ link }) => [link.id, link])) };
  const route: SmsRoute = {
    id: 'britain',
    name: 'britain',
    order: 1,
    prefixes: ['44'],
    senders: [],
    accountIds: [],
    classes: [],
    links: [...links.all.keys()].map((linkId) => ({ linkId, weight: 1 })),
    choice: 'order',
  };
  const router = new SmsRouter({ routes: [route], links: [first.link.config, second.link.config] });
  const now = (): { router: SmsRouter } => ({ router });
  const journal = new ScriptedJournal();
  const errors: unknown[] = [];
  const onError = (error: unknown): void => void errors.push(error);
  const writeBack: WriteBack = new WriteBack({
    journal,
    onError,
    screen: () => null,
    onFreeSlot: () => claims.requestClaim(),
  });
  const claims = new Claims({ journal, links, now, writeBack, onError });
  // The spool cannot be opened, so it refuses every message.
  const spool = new Spool({
    directory: () => '/dev/null/spool',
    limits: () => undefined,
    onQueued: () => undefined,
    complain: () => undefined,
  });
  void spool.open();
  const admission = new Admission({ journal, spool, links, now, findOriginal: () => null, claims, writeBack });
  return { journal, first, second, admission, claims, writeBack, errors };
}

function holdLink(id: string, isShared: boolean): DispatchFixture['first'] {
  const config: SmsLink = {
    id,
    name: id,
    nodeIds: [],
    takeover: 'automatic',
    heldBy: null,
    cost: 0,
    messagesPerSecond: null,
    messagesPerDay: null,
    transport: { kind: 'loopback', delayMs: 0 },
  };
  const [link, provider] = [new GatewayLink(config, isShared, 1), new FakeProvider()];
  link.hold(provider);
  return { link, provider };
}

const CONTENT = {
  accountId: 'shop',
  class: 'normal',
  from: 'SHOP',
  to: '447700900123',
  text: 'Hello',
  encoding: 'gsm7',
  part: null,
  parts: 1,
  validForMs: 60_000,
} as const;

export const newMessage = (id: string, more: Partial<NewMessage> = {}): NewMessage => ({
  ...CONTENT,
  id,
  via: 'http',
  doubt: 'await-receipt',
  dueInMs: 0,
  tells: [],
  key: null,
  ...more,
});

export const claimedMessage = (id: string, more: Partial<ClaimedMessage> = {}): ClaimedMessage => ({
  ...CONTENT,
  id,
  epoch: EPOCH,
  state: 'queued',
  linkId: null,
  avoidLinkId: null,
  attempts: 0,
  ...more,
});
