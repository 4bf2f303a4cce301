import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { JournalAnswer, SmsLink } from '#libs/contracts';
import { fillTemplate, chooseEscaping } from '#libs/sms';
import { Breaker } from './breaker.js';
import { GatewayLink } from './gateway-link.js';
import { valuesAt } from './http/json-pointer.js';
import { LinkSet } from './link-set.js';
import { candidateIds } from './smpp/provider-ids.js';
import type { SendOutcome, Transport } from './transport.js';

const link = (more: Partial<SmsLink> = {}): SmsLink => ({
  id: 'a',
  name: 'a',
  nodeIds: ['n1', 'n2'],
  takeover: 'automatic',
  heldBy: null,
  cost: 0,
  messagesPerSecond: null,
  messagesPerDay: null,
  transport: {
    kind: 'smpp',
    host: 'x',
    port: 1,
    tls: false,
    systemId: '',
    password: '',
    systemType: '',
    mode: 'transceiver',
    binds: 1,
    window: 20,
    idForm: 'auto',
    sourceTon: null,
    sourceNpi: null,
  },
  ...more,
});

class FakeTransport implements Transport {
  trouble: string | null = null;
  window = 20;
  binds = 1;
  outcome: SendOutcome = { kind: 'sent', providerId: '1' };
  readonly ends: string[] = [];
  send = (): Promise<SendOutcome> => Promise.resolve(this.outcome);
  close = (): Promise<void> => Promise.resolve(void this.ends.push('closed'));
  destroy = (): void => void this.ends.push('destroyed');
}
const message = { id: '1', from: '', to: '1', text: '', encoding: 'gsm7', part: null, validForMs: 1 } as const;

describe(Breaker.name, () => {
  it('pauses after five failures in a row, longer each time, and then tries one message', () => {
    let nowMs = 0;
    const breaker = new Breaker(() => nowMs);
    const rests: number[] = [];
    const isResting = (): boolean => breaker.trouble !== null;
    for (let round = 0; round < 6; round += 1) {
      while (!isResting()) breaker.recordFailure('fault', 'system error');
      const beganMs = nowMs;
      while (isResting()) nowMs += 1000;
      rests.push((nowMs - beganMs) / 1000);
      expect(breaker.isOnTrial).toBe(true);
    }
    expect(rests).toEqual([5, 10, 20, 40, 60, 60]);
    breaker.recordSuccess();
    for (let fault = 0; fault < 4; fault += 1) breaker.recordFailure('fault', 'system error');
    expect([breaker.trouble, breaker.isOnTrial]).toEqual([null, false]);
  });

  it.each([
    ['silence', 3],
    ['fault', 5],
    ['throttle', 16],
  ] as const)('with one %s per second, opens after %i of them', (of, expected) => {
    let seconds = 0;
    const breaker = new Breaker(() => seconds * 1000);
    for (; breaker.trouble === null; seconds += 1) breaker.recordFailure(of, 'no');
    expect(seconds).toBe(expected);
  });
});

describe(GatewayLink.name, () => {
  it('reserves part of its window for urgent messages', () => {
    const one = new GatewayLink(link(), false, 1);
    expect(one.trouble).toBe('no gateway holds it now');
    one.hold(new FakeTransport());
    expect([one.freeSlots('urgent'), one.freeSlots('normal'), one.freeSlots('bulk')]).toEqual([20, 18, 18]);
    one.reserve(18);
    expect([one.freeSlots('urgent'), one.freeSlots('normal')]).toEqual([2, 0]);
  });

  it.each([
    ['it is pending', 'connecting', { isPending: true }],
    ['the arbiter is unreachable: timeout', 'failed', {}],
  ])('reports a lease that is withheld because %s as %s', (detail, state, fields) => {
    const one = new GatewayLink(link(), false, 1);
    one.withheld = { linkId: 'a', reason: detail, ...fields };
    expect(one.observed(new Date())).toMatchObject({ state, detail });
  });

  it('lets messages wait for a handover, but not for long, and not once the next bind has failed', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const one = new GatewayLink(link(), false, 1);
    expect(one.isMoving).toBe(false);
    one.hold(new FakeTransport());
    await one.handOver();
    expect(one.isMoving).toBe(true);
    one.elsewhere = { trouble: 'the bind was refused', outstanding: 0 };
    expect(one.isMoving).toBe(false);
    one.elsewhere = { trouble: 'it is connecting', outstanding: 0, isConnecting: true };
    expect(one.isMoving).toBe(true);
    vi.advanceTimersByTime(5001);
    expect(one.isMoving).toBe(false);
  });

  it('reports a modem that is still connecting as connecting, not as failed', () => {
    const one = new GatewayLink(link(), false, 1);
    one.hold(Object.assign(new FakeTransport(), { trouble: '/dev/ttyUSB0: it is connecting', isConnecting: true }));
    expect(one.observed(new Date()).state).toBe('connecting');
  });

  it('does not pause because a single message fails repeatedly', async () => {
    const one = new GatewayLink(link(), false, 1);
    const transport = new FakeTransport();
    one.hold(transport);
    transport.outcome = { kind: 'postponed', reason: 'submit failed', isThrottled: false };
    for (let count = 0; count < 9; count += 1) await one.send(message);
    expect(one.trouble).toBeNull();
  });

  it('admits no more messages than its limit per second while they are being stored', () => {
    const one = new GatewayLink(link({ messagesPerSecond: 5 }), false, 1);
    one.hold(new FakeTransport());
    one.reserve(one.freeSlots('normal'));
    expect([one.inFlight, one.freeSlots('normal')]).toEqual([1, 0]);
  });

  it('distinguishes a provider that refuses a message from one that refuses the link', async () => {
    const one = new GatewayLink(link(), false, 1);
    const transport = new FakeTransport();
    one.hold(transport);
    transport.outcome = { kind: 'refused', reason: 'wrong number' };
    for (let count = 0; count < 9; count += 1) await one.send(message);
    expect(one.trouble).toBeNull();
    transport.outcome = { kind: 'postponed', reason: 'system error', isThrottled: false };
    for (let count = 0; count < 5; count += 1) await one.send({ ...message, id: String(count) });
    expect(one.trouble).toContain('system error');
    expect(one.observed(new Date())).toMatchObject({ state: 'paused', refused: 14 });
    const other = new GatewayLink(link({ messagesPerDay: 8 }), false, 1);
    other.hold(transport);
    other.sentToday = 8;
    expect(other.trouble).toContain('for today');
  });
});

describe(LinkSet.name, () => {
  const gateways = ['n1', 'n2'].map((machineId) => ({ machineId, name: machineId }));
  const heartbeat = (more: Partial<JournalAnswer<'beat'>> = {}): JournalAnswer<'beat'> => ({
    leases: [],
    yields: [],
    links: [],
    binds: [],
    accepted: [],
    sent: [],
    queued: [],
    ...more,
  });
  const lease = { linkId: 'a', machineId: 'n1' };

  it('connects only links that the journal assigned, and disconnects before releasing them', async () => {
    const opened: FakeTransport[] = [];
    const set = new LinkSet({
      machineId: () => 'n1',
      open: () => {
        const transport = new FakeTransport();
        opened.push(transport);
        return transport;
      },
    });
    set.configure({ links: [link()], gateways });
    expect(set.wishes()).toEqual({ wishes: [{ linkId: 'a', place: 0 }], releases: [] });
    set.applyHeartbeat(heartbeat({ leases: [{ ...lease, machineId: 'n2' }] }), []);
    expect(opened).toHaveLength(0);
    set.applyHeartbeat(heartbeat({ leases: [lease] }), []);
    set.applyHeartbeat(heartbeat({ leases: [lease] }), []);
    expect(opened).toHaveLength(1);
    set.applyHeartbeat(heartbeat({ leases: [lease], yields: ['a'] }), []);
    await expect.poll(() => set.wishes()).toEqual({ wishes: [], releases: ['a'] });
    expect(opened[0]?.ends).toEqual(['closed']);
    set.applyHeartbeat(heartbeat(), ['a']);
    expect(set.wishes().wishes).toHaveLength(1);
    set.applyHeartbeat(heartbeat({ leases: [lease] }), []);
    set.dropLeased();
    expect(opened[1]?.ends).toEqual(['destroyed']);
  });

  it.each([
    [null, [0, 0, 1000, 1000, 0]],
    ['n1', [0, 0, 0, 0, 0]],
  ])('yields a link for a while if it cannot bind, unless the link was moved here: %s', (heldBy, expected) => {
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const set = new LinkSet({ machineId: () => 'n1', open: () => Object.assign(new FakeTransport(), { binds: 0 }) });
    set.configure({ links: [link({ heldBy })], gateways });
    set.applyHeartbeat(heartbeat({ leases: [lease] }), []);
    const after = (seconds: number): number | undefined => {
      vi.advanceTimersByTime(seconds * 1000);
      return set.wishes().wishes[0]?.place;
    };
    const places = [0, 14, 1].map(after);
    set.applyHeartbeat(heartbeat({ leases: [{ ...lease, machineId: 'n2' }] }), []);
    expect([...places, after(599), after(1)]).toEqual(expected);
  });

  it('stays bound no longer than the term from the arbiter, counted from the request', () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const set = new LinkSet({ machineId: () => 'n1', open: () => new FakeTransport() });
    set.configure({ links: [link()], gateways });
    const answer = heartbeat({ leases: [{ ...lease, term: { epoch: 7, forMs: 5000 } }] });
    const isHeldAfter = (ms: number): boolean | undefined => {
      vi.advanceTimersByTime(ms);
      return set.all.get('a')?.isHeld;
    };
    set.applyHeartbeat(answer, [], 5000);
    expect(set.all.get('a')?.isHeld).toBe(false);
    set.applyHeartbeat(answer, [], 2000);
    expect([2999, 1].map(isHeldAfter)).toEqual([true, false]);
  });

  it('releases a link that it had dropped when the journal wants it back', async () => {
    const set = new LinkSet({ machineId: () => 'n1', open: () => new FakeTransport() });
    set.configure({ links: [link()], gateways });
    set.applyHeartbeat(heartbeat({ leases: [lease], yields: ['a'] }), []);
    await expect.poll(() => set.wishes().releases, { timeout: 5000 }).toEqual(['a']);
  });

  it('cuts a bind that is still unbinding when its lease ends', () => {
    const transport = new FakeTransport();
    const set = new LinkSet({ machineId: () => 'n1', open: () => transport });
    set.configure({ links: [link()], gateways });
    set.applyHeartbeat(heartbeat({ leases: [lease] }), []);
    set.configure({ links: [link({ messagesPerDay: 5 })], gateways });
    set.dropLeased();
    expect(transport.ends).toEqual(['closed', 'destroyed']);
  });

  it('releases its links while its node is drained', async () => {
    const transport = new FakeTransport();
    const set = new LinkSet({ machineId: () => 'n1', open: () => transport });
    set.configure({ links: [link()], gateways });
    set.applyHeartbeat(heartbeat({ leases: [lease] }), []);
    set.configure({ links: [link()], gateways, draining: ['n1'] });
    await expect.poll(() => set.wishes()).toEqual({ wishes: [], releases: ['a'] });
    expect(transport.ends).toEqual(['closed']);
  });
});

describe('templates of HTTP providers', () => {
  const values = { to: '1', from: 'A & B', text: '"x" <y>\n{to}', id: '7', secret: 'k=1' };

  it.each([
    ['url', 'from=A%20%26%20B&text=%22x%22%20%3Cy%3E%0A%7Bto%7D&{other}'],
    ['json', 'from=A & B&text=\\"x\\" <y>\\n{to}&{other}'],
    ['xml', 'from=A &amp; B&text=&quot;x&quot; &lt;y&gt;\n{to}&{other}'],
    ['plain', 'from=A & B&text="x" <y> {to}&{other}'],
  ] as const)('escapes values for %s', (writing, expected) => {
    expect(fillTemplate('from={from}&text={text}&{other}', values, writing)).toBe(expected);
  });

  it('finds an ID in a response, and detects the format of a body', () => {
    expect(valuesAt({ messages: [{ 'a/b': 12 }] }, '/messages/0/a~1b')).toEqual(['12']);
    expect(valuesAt({ messages: null }, '/messages/0')).toEqual([null]);
    expect(
      ['application/x-www-form-urlencoded', 'application/json; charset=utf-8', 'text/xml', ''].map(chooseEscaping),
    ).toEqual(['url', 'json', 'xml', 'plain']);
  });
});

describe(candidateIds.name, () => {
  it.each([
    ['0000703710', 'auto', ['703710', 'abcde', '7354128']],
    ['ABCDE', 'hexadecimal', ['abcde']],
    ['0000000128', 'hexadecimal', ['80']],
    ['00000080', 'decimal', ['128']],
    ['a-b-c', 'decimal', ['a-b-c']],
    ['703710', 'text', ['703710']],
    ['a-b-c', 'auto', ['a-b-c']],
  ] as const)('%s of a provider whose ids are %s', (id, form, expected) => {
    expect(candidateIds(id, form)).toEqual(expected);
  });

  it('does not convert the parameter when the text has the id in the other base', () => {
    expect(candidateIds('80', 'hexadecimal', '0000000128')).toEqual(['80']);
    expect(candidateIds('128', 'hexadecimal', '0000000128')).toEqual(['80']);
  });
});
