import { Alert, Button, Card, CardBody, CardTitle, Checkbox, TextInput } from '@patternfly/react-core';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { useRight } from '../../../api/rights.js';
import { texts } from '../../../texts/index.js';
import { useDebounced } from '../../../ui/debounced.js';
import { FilterChoice } from '../../../ui/filter-choice.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ExactTime } from '../../../ui/time.js';

const t = texts.siteLogs;
const LOGS: readonly Schemas['SiteLog'][] = ['access', 'error', 'php'];
const FOLLOW_MS = 3000;
const SEARCH_MAX_LENGTH = 200;

function Lines({ lines }: { lines: readonly Schemas['SiteLogLineView'][] }): ReactElement {
  if (lines.length === 0) return <p className="soft">{t.none}</p>;
  return (
    <div className="log-lines" tabIndex={0} role="region" aria-label={t.lines}>
      {lines.toReversed().map(({ at, node, log, text }, index) => (
        <p key={`${at} ${index}`}>
          <span className="soft">
            <ExactTime at={at} /> · {node} · {t.names[log]}
          </span>
          <code>{text}</code>
        </p>
      ))}
    </div>
  );
}

function LogViewer({ siteId: id }: { siteId: string }): ReactElement {
  const [log, setLog] = useState<Schemas['SiteLog'] | null>(null);
  const [typed, setTyped] = useState('');
  const [isFollowing, setFollowing] = useState(true);
  const search = useDebounced(typed, 300);
  const query = { ...(log === null ? {} : { log }), ...(search === '' ? {} : { search }) };
  const logs = useQuery({
    queryKey: ['site-logs', id, query],
    queryFn: () => answerOf(api.GET('/api/v1/sites/{id}/logs', { params: { path: { id }, query } })),
    refetchInterval: isFollowing && FOLLOW_MS,
    refetchOnWindowFocus: isFollowing,
    placeholderData: keepPreviousData,
  });
  return (
    <>
      <div className="try-now">
        <div>
          <FilterChoice
            label={t.log}
            any={t.all}
            all={LOGS}
            nameOf={(one) => t.names[one]}
            value={log}
            onChange={setLog}
          />
        </div>
        <div className="grow">
          <TextInput
            type="search"
            aria-label={t.search}
            placeholder={t.search}
            maxLength={SEARCH_MAX_LENGTH}
            value={typed}
            onChange={(_event, value) => setTyped(value)}
          />
        </div>
        <Checkbox
          id="follow-logs"
          label={t.follow}
          isChecked={isFollowing}
          onChange={(_event, is) => setFollowing(is)}
        />
      </div>
      {logs.error !== null && <ProblemCard error={logs.error} onRetry={() => void logs.refetch()} />}
      {logs.data?.unreadNodes.map(({ node, reason }) => (
        <Alert key={node} isInline isPlain component="h3" variant="warning" title={t.missing(node, reason)} />
      ))}
      {logs.data !== undefined && <Lines lines={logs.data.lines} />}
    </>
  );
}

/** The logs are fetched only on request, because each fetch calls every app server. */
export function LogsCard({ siteId }: { siteId: string }): ReactElement | null {
  const [isShown, setShown] = useState(false);
  if (!useRight('sites:write', grantedSite({ id: siteId })).may) return null;
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        <p className="soft">{t.about}</p>
        {isShown ? (
          <LogViewer siteId={siteId} />
        ) : (
          <div>
            <Button variant="secondary" onClick={() => setShown(true)}>
              {t.show}
            </Button>
          </div>
        )}
      </CardBody>
    </Card>
  );
}
