import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQueries } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../api/client.js';
import { texts } from '../texts/index.js';
import { lookMs, type Span, startOf } from '../ui/chart/spans.js';
import { endpointOf, type Server } from './queries.js';
import { sharesOf } from './share.js';

const t = texts.traffic;
/** Each is asked for by itself; of more nobody compares bars. */
const MOST = 24;

/** How many connections each server got in the time that is shown, and which part of all. */
export function Shares({ servers, span }: { servers: readonly Server[]; span: Span }): ReactElement {
  const shown = servers.slice(0, MOST);
  const counts = useQueries({
    queries: shown.map(({ id }) => ({
      queryKey: ['statistics', 'real-server', id, 'connections', span],
      queryFn: async () => {
        const from = startOf(span, Date.now());
        const query = { subject: `real-server:${id}`, from, metrics: 'connections' };
        const { values } = await answerOf(api.GET('/api/v1/statistics', { params: { query } }));
        return (values['connections'] ?? []).reduce<number>((sum, value) => sum + (value ?? 0), 0);
      },
      refetchInterval: lookMs(span),
    })),
    combine: (answers) => answers.map(({ data }) => data ?? 0),
  });
  const shares = sharesOf(counts);
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.shares}</CardTitle>
      <CardBody>
        <ul className="shares" aria-label={t.shares}>
          {shown.map((server, index) => (
            <li key={server.id}>
              <strong>{endpointOf(server)}</strong>
              <span className="share" aria-hidden="true">
                <span style={{ inlineSize: `${shares[index] ?? 0}%` }} />
              </span>
              <span>{t.share(counts[index] ?? 0, shares[index] ?? 0)}</span>
            </li>
          ))}
        </ul>
        {servers.length > MOST && <p className="soft">{texts.why.more(servers.length - MOST)}</p>}
      </CardBody>
    </Card>
  );
}
