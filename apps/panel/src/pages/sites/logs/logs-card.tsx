import {
  Alert,
  Card,
  CardBody,
  CardTitle,
  Checkbox,
  Spinner,
  TextInput,
  ToggleGroup,
  ToggleGroupItem,
} from '@patternfly/react-core';
import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { siteInAnyState } from '../../../api/hosting.js';
import { useRight } from '../../../api/rights.js';
import { useIsCustomer } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { useDebounced } from '../../../ui/debounced.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ExactTime } from '../../../ui/time.js';
import { groupEntries } from './group-entries.js';

const t = texts.siteLogs;
const LOGS = [null, 'php', 'error', 'access'] as const;
const FOLLOW_MS = 3000;
const SEARCH_MAX_LENGTH = 200;

function Lines({ lines }: { lines: readonly Schemas['SiteLogLineView'][] }): ReactElement {
  const isCustomer = useIsCustomer();
  if (lines.length === 0) return <p className="soft">{t.none}</p>;
  return (
    <div className="log-lines site-log" tabIndex={0} role="region" aria-label={t.lines}>
      {groupEntries(lines).map(({ at, node, log, text }, index) => (
        <p key={`${at} ${index}`}>
          <span className="soft">
            <ExactTime at={at} /> · {t.names[log]}
            {!isCustomer && ` · ${node}`}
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
  const isCustomer = useIsCustomer();
  const gaps = logs.data?.unreadNodes.map(({ node, reason }) => (isCustomer ? t.someMissing : t.missing(node, reason)));
  return (
    <>
      <div className="try-now">
        <ToggleGroup isCompact aria-label={t.log}>
          {LOGS.map((one) => (
            <ToggleGroupItem
              key={one ?? ''}
              text={one === null ? t.all : t.names[one]}
              isSelected={one === log}
              onChange={() => setLog(one)}
            />
          ))}
        </ToggleGroup>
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
      {[...new Set(gaps)].map((gap) => (
        <Alert key={gap} isInline isPlain component="h3" variant="warning" title={gap} />
      ))}
      {logs.isPending && <Spinner size="md" aria-label={texts.common.loading} />}
      {logs.data !== undefined && <Lines lines={logs.data.lines} />}
    </>
  );
}

export function LogsCard({ siteId }: { siteId: string }): ReactElement {
  const { may } = useRight('sites:write', siteInAnyState(siteId));
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="stack">
        {may ? <LogViewer siteId={siteId} /> : <p className="soft">{t.forWriters}</p>}
      </CardBody>
    </Card>
  );
}
