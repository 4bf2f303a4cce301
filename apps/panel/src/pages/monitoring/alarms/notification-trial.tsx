import { Button } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { ProblemCard } from '../../../ui/problem-card.js';

type Spec = Schemas['NotificationSpecView'];
type Channel = Schemas['NotifiedView']['way'];
const t = texts.notification;

function configuredChannels({ phones, emails, escalation, provider, snmp }: Spec): Channel[] {
  const sms = phones.length + (escalation?.phones.length ?? 0) > 0;
  const mail = emails.length + (escalation?.emails.length ?? 0) > 0;
  const isSet = { sms, mail, provider: sms && provider !== null, snmp: snmp !== null };
  return (['sms', 'mail', 'provider', 'snmp'] as const).filter((way) => isSet[way]);
}

/** Sends a test notification to the saved recipients, on one channel or all of them, and shows the results. */
export function Trial({ spec }: { spec: Spec }): ReactElement | null {
  const { mutate, data, error, isPending, variables } = useMutation({
    mutationFn: (way: Channel | null) =>
      answerOf(api.POST('/api/v1/alarms/notification/test', { params: { query: way === null ? {} : { way } } })),
  });
  const ways = configuredChannels(spec);
  if (ways.length === 0) return null;
  return (
    <div className="stack" role="status">
      {error !== null && <ProblemCard error={error} />}
      {data !== undefined && (
        <ul className="lines">
          {data.items.map(({ way, to, ok, detail }) => (
            <li key={`${way} ${to}`}>
              <strong>{to}</strong> ({t.ways[way]}) {ok ? detail : t.failed(detail)}
            </li>
          ))}
        </ul>
      )}
      <div className="toolbar">
        {[null, ...(ways.length > 1 ? ways : [])].map((way) => (
          <Button
            key={way ?? 'all'}
            variant="secondary"
            size="sm"
            isLoading={isPending && variables === way}
            onClick={() => mutate(way)}
          >
            {way === null ? t.test : t.testOne(t.ways[way])}
          </Button>
        ))}
      </div>
    </div>
  );
}
