import { Button, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useEffect, type ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { useNow } from '../../../ui/time.js';
import { hostingFactsQuery } from './facts.js';
import { judgeSteps, summarizeSteps, wasFinished } from './steps.js';

const t = texts.checklist;
const POLL_MS = 15_000;

/** Names the next step. Once all have been done it calls `onHide`, so that this browser stops asking. */
export function ReminderCard({ onHide }: { onHide: () => void }): ReactElement | null {
  const facts = useQuery({ ...hostingFactsQuery, refetchInterval: POLL_MS, meta: { isStill: true } }).data;
  const nowMs = useNow(60_000);
  const { progress, next } = summarizeSteps(facts === undefined ? [] : judgeSteps(facts, nowMs));
  const isComplete = facts !== undefined && (next === undefined || wasFinished(facts));
  useEffect(() => {
    if (isComplete) onHide();
  }, [isComplete, onHide]);
  if (next === undefined || isComplete) return null;
  return (
    <Card isCompact component="section" aria-label={t.title}>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody className="try-now">
        <span className="grow">
          {progress} {t.next(t.steps[next.id].title)}
        </span>
        <Link to="/hosting">{t.open}</Link>
        <Button variant="link" onClick={onHide}>
          {t.hide}
        </Button>
      </CardBody>
    </Card>
  );
}
