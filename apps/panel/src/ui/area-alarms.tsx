import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { alarmsQuery } from '../api/machines.js';
import { texts } from '../texts/index.js';
import { pageOfAlarm, type AlarmPage } from './alarm-pages.js';

/** The maximum number of alarms shown. More alarms would push the page's content out of view. */
const SHOWN = 3;

/** Shows the open alarms that belong to the given pages, errors first, each with its hint. */
export function AreaAlarms({ of }: { of: readonly AlarmPage[] }): ReactElement | null {
  const alarms = (useQuery(alarmsQuery).data?.items ?? [])
    .filter(({ code }) => of.some((page) => page === pageOfAlarm(code)))
    .sort((one, other) => Number(other.severity === 'error') - Number(one.severity === 'error'));
  if (alarms.length === 0) return null;
  return (
    <div className="above wrap">
      {alarms.slice(0, SHOWN).map(({ id, severity, message, affectedSites, hint }) => (
        <Alert
          key={id}
          isInline
          className="above"
          component="h2"
          variant={severity === 'error' ? 'danger' : 'warning'}
          title={message}
        >
          {affectedSites?.text} {hint}
        </Alert>
      ))}
      {alarms.length > SHOWN && <Link to="/alarms">{texts.dashboard.more(alarms.length - SHOWN)}</Link>}
    </div>
  );
}
