import { Injectable } from '@nestjs/common';
import { SmsStatus } from '../../sms/status/sms-status.js';
import type { Family, Sample } from './exposition.js';
import { gaugeFamily } from './gauge.js';

/** SMS metrics. There are none if the cluster has no SMS gateway. */
@Injectable()
export class SmsFamilies {
  constructor(private readonly status: SmsStatus) {}

  async read(): Promise<Family[]> {
    const { gateways, links, queue } = await this.status.read();
    if (gateways.length === 0) return [];
    const gauge = (name: string, help: string, samples: Sample[]): Family => gaugeFamily(`sms_${name}`, help, samples);
    const enabled = links.filter(({ state }) => state !== 'disabled');
    return [
      gauge('queue_age_seconds', 'Age of the oldest message that is ready to send; 0 if there is none.', [
        { labels: {}, value: queue.oldestSeconds ?? 0 },
      ]),
      gauge('queued', 'Messages that are ready to send.', [{ labels: {}, value: queue.messages }]),
      gauge('uncertain', 'Messages that may or may not have been sent.', [{ labels: {}, value: queue.uncertain }]),
      gauge(
        'gateway_up',
        'Whether the gateway on the node is accepting messages.',
        gateways.map(({ name, state }) => ({ labels: { node: name }, value: Number(state === 'serving') })),
      ),
      gauge(
        'gateway_accepted_per_second',
        'Messages accepted by the gateway per second.',
        gateways.map(({ name, acceptedPerSecond }) => ({ labels: { node: name }, value: acceptedPerSecond })),
      ),
      gauge(
        'link_up',
        'Whether the link can send messages.',
        enabled.map(({ name, state }) => ({ labels: { link: name }, value: Number(state !== 'down') })),
      ),
      gauge(
        'link_queued',
        'Messages queued for the link.',
        enabled.map(({ name, queued }) => ({ labels: { link: name }, value: queued })),
      ),
    ];
  }
}
