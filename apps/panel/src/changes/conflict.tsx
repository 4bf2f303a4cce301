import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../api/client.js';
import { texts } from '../texts/index.js';
import { span } from '../ui/time.js';
import { shownValue, type Revision } from './revisions.js';

const t = texts.changes;
/** The change that came in between is among the newest. */
const LOOKED_AT = 5;

interface Foreign {
  readonly revision: Revision;
  readonly fields: Schemas['FieldChangeView'][];
}

/** The newest revision that changed the object, with what it changed. */
async function newestOf(id: string): Promise<Foreign | null> {
  const { items } = await answerOf(api.GET('/api/v1/revisions', { params: { query: { limit: LOOKED_AT } } }));
  for (const revision of items.filter(({ number }) => number > 0)) {
    const params = { path: { number: revision.number - 1 }, query: { with: revision.number } };
    const { objects } = await answerOf(api.GET('/api/v1/revisions/{number}/compare', { params }));
    const own = objects.find((object) => object.id === id);
    // Which fields no longer follow the policy says nothing that the fields do not.
    if (own !== undefined) return { revision, fields: own.fields.filter(({ field }) => field !== 'overrides') };
  }
  return null;
}

/** Who changed the object that is being edited, and what. */
export function Conflict({ id }: { id: string }): ReactElement {
  const { data } = useQuery({ queryKey: ['revisions', 'newest of', id], queryFn: () => newestOf(id) });
  const by = data?.revision;
  const ago = by === undefined ? '' : texts.common.ago(span(Math.max(1_000, Date.now() - Date.parse(by.createdAt))));
  return (
    <Alert isInline variant="warning" title={by === undefined ? t.outdated : t.outdatedBy(by.actor.userName, ago)}>
      <ul>
        {data?.fields.map(({ field, before, after }) => (
          <li key={field}>
            {field}: {shownValue(before)} → <strong>{shownValue(after)}</strong>
          </li>
        ))}
      </ul>
      <p>{t.outdatedWhy}</p>
    </Alert>
  );
}
