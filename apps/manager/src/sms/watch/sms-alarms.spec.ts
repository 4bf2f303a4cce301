import { describe, expect, it } from 'vitest';
import type { SmsGatewayState, SmsLinkStatusView } from '../status/status.dto.js';
import { gatewaysDown, linkDown, messagesInDoubt, partnerSilent, queueOld } from './sms-alarms.js';

const gateway = (name: string, state: SmsGatewayState) => ({
  id: name,
  name,
  state,
  reason: 'The gateway has not responded for 9 s.',
  binds: 0,
  acceptedPerSecond: 0,
  version: null,
  spooled: 0,
  outageWarning: null,
});

describe(gatewaysDown.name, () => {
  it.each([
    [[], null],
    [['serving', 'draining'], null],
    [['serving', 'down'], 'warning: SMS messages are not accepted on sms-2: The gateway has not responded for 9 s.'],
    [['refusing', 'down'], 'error: No SMS gateway is accepting messages: The gateway has not responded for 9 s.'],
  ] as const)('%j: %s', (states, said) => {
    const gateways = states.map((state, index) => gateway(`sms-${index + 1}`, state));
    const alarm = gatewaysDown({ gateways });
    expect(alarm === null ? null : `${alarm.severity}: ${alarm.message}`).toBe(said);
  });
});

describe(partnerSilent.name, () => {
  it.each([
    [true, false, undefined],
    [false, true, undefined],
    [false, false, 'a receives no heartbeats from its SMS partner b.'],
  ])('ping %s, HTTP %s: %s', (ping, http, said) => {
    const path = { machineId: 'b', address: '10.0.0.2', since: '' };
    const smsPartner = [
      { ...path, kind: 'icmp' as const, isHeard: ping },
      { ...path, kind: 'http' as const, isHeard: http },
    ];
    expect(partnerSilent('a', { smsPartner }, [gateway('b', 'serving')])?.message).toBe(said);
  });
});

describe(linkDown.name, () => {
  const link = (state: SmsLinkStatusView['state'], queued = 0): SmsLinkStatusView => ({
    id: 'L',
    name: 'provider',
    state,
    reason: 'the password was refused.',
    owner: null,
    moved: false,
    shared: false,
    queued,
    nodes: [],
  });
  it.each([
    ['up', false, null],
    ['disabled', false, null],
    ['degraded', false, 'warning'],
    ['down', true, 'warning'],
    ['down', false, 'error'],
  ] as const)('%s, another one works: %s → %s', (state, hasOther, severity) => {
    expect(linkDown(link(state), hasOther)?.severity ?? null).toBe(severity);
  });

  it('says how many messages are waiting for the link', () => {
    expect(linkDown(link('down', 7), false)?.message).toBe(
      'The SMS link provider is down: the password was refused. 7 messages are waiting for it.',
    );
    const silent = Object.assign(link('down', 2), { reason: 'no answer' });
    expect(linkDown(silent, false)?.message).toContain('no answer. 2 messages');
  });
});

describe(queueOld.name, () => {
  it.each([
    [null, null],
    [59, null],
    [90, 'warning: 3 SMS are queued, and the oldest has waited for 1 min 30 s.'],
    [700, 'error: 3 SMS are queued, and the oldest has waited for 11 min 40 s.'],
  ])('after %s s: %s', (oldestSeconds, said) => {
    const alarm = queueOld({ messages: 3, oldestSeconds, scheduled: 0, uncertain: 0 });
    expect(alarm === null ? null : `${alarm.severity}: ${alarm.message}`).toBe(said);
  });
});

describe(messagesInDoubt.name, () => {
  it('asks for a decision only when there are uncertain messages', () => {
    expect(messagesInDoubt(0)).toBeNull();
    expect(messagesInDoubt(2)?.message).toBe('2 SMS may or may not have been sent.');
  });
});
