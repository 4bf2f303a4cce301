import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { backupDestinationQuery } from '../../../api/backups.js';
import { texts } from '../../../texts/index.js';

const t = texts.clusterPages;

/** Names the data that goes to no backup destination. */
export function CoverageWarning(): ReactElement | null {
  const { coverage = [], isEnabled = false } = useQuery(backupDestinationQuery).data ?? {};
  const subjects = coverage
    .filter(({ state }) => state === 'off')
    .map(({ kind, name }) => texts.backups.coverage.subjects[kind](name));
  if (subjects.length === 0) return null;
  const title = !isEnabled && subjects.length === coverage.length ? t.noDestination : t.notCovered(subjects.join(', '));
  return (
    <Alert isInline className="above" component="h2" variant="warning" title={title}>
      <Link to="/backups" activeOptions={{ exact: true }}>
        {t.toDestination}
      </Link>
    </Alert>
  );
}
