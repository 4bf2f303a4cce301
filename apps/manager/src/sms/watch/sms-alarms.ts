import type { MachineReport, SmsSettings } from '#libs/contracts';
import { durationText } from '#libs/domain';
import { endSentence } from '../../platform/common/end-sentence.js';
import { statusOfCertificate } from '../../sites/core/certificate.js';
import { endOfCertificate } from '../../https/expiry-alarms.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { SMS_SETTINGS_ID } from '../configuration/settings/settings.entity.js';
import type { SmsLinkStatusView, SmsQueueView, SmsStatusView } from '../status/status.dto.js';
import type { UnresolvedSenders } from './unresolved-senders.js';

/** The subject of alarms that concern SMS dispatch as a whole. */
const DISPATCH = { type: 'sms-settings', id: SMS_SETTINGS_ID, name: 'SMS dispatch' } as const;
/** How long the oldest queued message may wait before an alarm of each severity is raised. */
const QUEUE_SECONDS = { warning: 60, error: 600 } as const;

/** Returns an alarm if some or all gateways are not accepting messages. */
export function gatewaysDown({ gateways }: Pick<SmsStatusView, 'gateways'>): NewAlarm | null {
  const down = gateways.filter(({ state }) => state === 'down' || state === 'refusing');
  const [first] = down;
  if (first === undefined) return null;
  const isAll = down.length === gateways.length;
  const names = down.map(({ name }) => name).join(', ');
  return {
    code: 'sms-gateways',
    severity: isAll ? 'error' : 'warning',
    subject: DISPATCH,
    message: isAll
      ? `No SMS gateway is accepting messages: ${first.reason}`
      : `SMS messages are not accepted on ${names}: ${first.reason}`,
    hint: 'Run "directorate-agent doctor" on the node to find the cause.',
  };
}

/** Returns an alarm if the gateway `watcher` gets no heartbeats from its partner on any network path. */
export function partnerSilent(
  watcher: string,
  { smsPartner = [] }: Pick<MachineReport, 'smsPartner'>,
  gateways: SmsStatusView['gateways'],
): NewAlarm | null {
  const partner = gateways.find(({ id }) => id === smsPartner[0]?.machineId);
  if (partner === undefined || smsPartner.some(({ isHeard }) => isHeard)) return null;
  return {
    code: 'sms-partner',
    severity: 'warning',
    subject: { type: 'node', id: partner.id, name: partner.name },
    message: `${watcher} receives no heartbeats from its SMS partner ${partner.name}.`,
    hint: 'Check the partner node and the network between the two nodes.',
  };
}

/** Returns an alarm if a gateway could not work without the manager. */
export function spoolAtRisk({ id, name, outageWarning }: SmsStatusView['gateways'][number]): NewAlarm | null {
  if (outageWarning === null) return null;
  return {
    code: 'sms-spool',
    severity: 'warning',
    subject: { type: 'node', id, name },
    message: `The SMS gateway on ${name} cannot fully work without the manager. ${outageWarning}`,
    hint: 'Check the free disk space on the node, and the firewalls between the gateways.',
  };
}

/** Returns an alarm if a link is down or degraded. `hasOther` says whether another link is working. */
export function linkDown({ id, name, state, reason, queued }: SmsLinkStatusView, hasOther: boolean): NewAlarm | null {
  if (state !== 'down' && state !== 'degraded') return null;
  const waiting = `${queued === 1 ? '1 message is' : `${queued} messages are`} waiting for it.`;
  const detail = queued === 0 ? reason : `${endSentence(reason)} ${waiting}`;
  return {
    code: 'sms-link',
    severity: state === 'down' && !hasOther ? 'error' : 'warning',
    subject: { type: 'sms-link', id, name },
    message: `The SMS link ${name} ${state === 'down' ? 'is down' : 'refuses many messages'}: ${detail}`,
    hint: 'Contact the provider, or add another link to the affected routes.',
  };
}

/** Returns an alarm if messages have waited too long, whatever the cause. */
export function queueOld({ messages, oldestSeconds }: SmsQueueView): NewAlarm | null {
  if (oldestSeconds === null || oldestSeconds < QUEUE_SECONDS.warning) return null;
  return {
    code: 'sms-queue',
    severity: oldestSeconds >= QUEUE_SECONDS.error ? 'error' : 'warning',
    subject: DISPATCH,
    message: `${messages} SMS are queued, and the oldest has waited for ${durationText(oldestSeconds * 1000)}.`,
    hint: 'See which link is slow or down: directorate sms status',
  };
}

/** Returns an alarm before the certificate expires and TLS clients begin to refuse the gateways. */
export function certificateEnding({ certificate = null }: SmsSettings, now: Date): NewAlarm | null {
  const end =
    certificate && endOfCertificate('the SMS gateways', statusOfCertificate(certificate.chain).expiresAt, now);
  const hint = 'Renew it, then: directorate sms settings update --certificate fullchain.pem --key privkey.pem';
  return end && { code: 'sms-certificate', ...end, subject: DISPATCH, hint };
}

/**
 * Returns an alarm about senders of an unknown country. It is an error if one of them has opted out and still gets
 * messages.
 */
export function sendersUnresolved(senders: UnresolvedSenders | null): NewAlarm | null {
  if (senders === null) return null;
  const { count, optOuts, example, lacksCountry } = senders;
  const ignored = optOuts === 0 ? '' : ` ${optOuts} of them opted out, which has no effect yet.`;
  return {
    code: 'sms-sender',
    severity: optOuts === 0 ? 'warning' : 'error',
    subject: DISPATCH,
    message: `SMS came from ${count === 1 ? '1 number' : `${count} numbers`} of an unknown country, such as ${example}.${ignored}`,
    hint: lacksCountry
      ? 'Set the country of the link or of all links: directorate sms settings update --country GB'
      : 'Check the country of the link, or ask the provider to send international numbers.',
  };
}

/** Returns an alarm if there are uncertain messages that need an admin's decision. */
export function messagesInDoubt(count: number): NewAlarm | null {
  if (count === 0) return null;
  return {
    code: 'sms-doubt',
    severity: 'warning',
    subject: DISPATCH,
    message: `${count} SMS may or may not have been sent.`,
    hint: 'Decide on the SMS overview page whether to resend them.',
  };
}
