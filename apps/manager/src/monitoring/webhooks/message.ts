import type { RecordedEvent } from '../../records/events/event.js';

const PATHS: Readonly<Record<RecordedEvent['subject']['type'], string | null>> = {
  node: '/api/v1/nodes',
  'virtual-service': '/api/v1/virtual-services',
  manager: null,
  address: '/api/v1/addresses',
  policy: '/api/v1/policies',
  'director-settings': null,
  store: '/api/v1/stores',
  site: '/api/v1/sites',
  'writer-role': '/api/v1/writer-roles',
  redundancy: null,
  'redundancy-group': '/api/v1/redundancy-groups',
  'sms-account': '/api/v1/sms/accounts',
  'sms-link': '/api/v1/sms/links',
  'sms-route': '/api/v1/sms/routes',
  'sms-pair': '/api/v1/sms-pairs',
  'sms-keyword': '/api/v1/sms/keywords',
  'sms-block-list': '/api/v1/sms/block-lists',
  'sms-settings': null,
};

/** Constant for an event and an endpoint, so that receivers can drop what they have had. */
export const messageIdOf = (position: string, webhookId: string): string => `msg_${position}_${webhookId}`;

/** The body: what happened to which object; whoever wants more asks the API, where it is up to date. */
export function payloadOf({ position, type, at, subject }: RecordedEvent, revision: number | null): string {
  const path = PATHS[subject.type];
  const link = path === null ? null : `${path}/${subject.id}`;
  return JSON.stringify({ type, timestamp: at.toISOString(), data: { id: position, subject, link, revision } });
}

/** The body of a test. */
export function testPayload(
  webhook: { readonly id: string; readonly name: string; readonly revision: number },
  at: Date,
): string {
  const { id, name, revision } = webhook;
  const subject = { type: 'webhook', id, name };
  const data = { id: null, subject, link: `/api/v1/webhooks/${id}`, revision };
  return JSON.stringify({ type: 'webhook-test', timestamp: at.toISOString(), data });
}
