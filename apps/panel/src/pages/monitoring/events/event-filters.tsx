import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { useUrlChoice } from '../../../ui/url-parameter.js';
import { FilterChoice } from '../../../ui/filter-choice.js';
import { EVENT_TYPES, SEVERITIES, type EventType, type Severity } from './event-kinds.js';

const t = texts.events;
const SUBJECTS = ['node', 'virtual-service', 'manager'] as const satisfies readonly Schemas['EventSubjectType'][];
type SubjectType = (typeof SUBJECTS)[number];

/** The selected filters. A null field matches all events. */
export interface EventFilter {
  readonly type: EventType | null;
  readonly severity: Severity | null;
  readonly subjectType: SubjectType | null;
}

/** Keeps the event filter in the page's URL. */
export function useEventFilter(): [EventFilter, (filter: EventFilter) => void] {
  const [type, setType] = useUrlChoice('type', EVENT_TYPES);
  const [severity, setSeverity] = useUrlChoice('severity', SEVERITIES);
  const [subjectType, setSubjectType] = useUrlChoice('about', SUBJECTS);
  const keep = (next: EventFilter): void => {
    setType(next.type);
    setSeverity(next.severity);
    setSubjectType(next.subjectType);
  };
  return [{ type, severity, subjectType }, keep];
}

/** Converts the filter to the API's query parameters. */
export const queryOf = (filter: EventFilter): Partial<{ [K in keyof EventFilter]: NonNullable<EventFilter[K]> }> =>
  Object.fromEntries(Object.entries(filter).filter(([, value]) => value !== null));

interface FiltersProps {
  readonly filter: EventFilter;
  readonly onChange: (filter: EventFilter) => void;
}

export function EventFilters({ filter, onChange }: FiltersProps): ReactElement {
  return (
    <>
      <FilterChoice
        label={t.severity}
        any={t.anySeverity}
        all={SEVERITIES}
        nameOf={(one) => texts.severities[one]}
        value={filter.severity}
        onChange={(severity) => onChange({ ...filter, severity })}
      />
      <FilterChoice
        label={t.kind}
        any={t.anyKind}
        all={EVENT_TYPES}
        nameOf={(one) => one}
        value={filter.type}
        onChange={(type) => onChange({ ...filter, type })}
      />
      <FilterChoice
        label={t.subject}
        any={t.anySubject}
        all={SUBJECTS}
        nameOf={(one) => t.subjects[one]}
        value={filter.subjectType}
        onChange={(subjectType) => onChange({ ...filter, subjectType })}
      />
    </>
  );
}
