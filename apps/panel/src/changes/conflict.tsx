import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../api/client.js';
import { type Shared } from '../api/outdated.js';
import { texts } from '../texts/index.js';
import { fieldWords } from '../ui/advice.js';
import { span } from '../ui/time.js';
import { differencesOf } from './differences.js';
import { shownValue, type Revision } from './revisions.js';

const t = texts.changes;
/** The change that came in between is among the newest. */
const LOOKED_AT = 5;

/** Longer values, such as certificates, are cut. */
const LETTERS = 120;

const brief = (value: unknown): string => shownValue(value).replace(new RegExp(`^(.{${LETTERS}}).+`, 's'), '$1…');

/** The newest revision that changed the object; null for those that revisions do not record. */
async function newestOf(id: string): Promise<Revision | null> {
  const { items } = await answerOf(api.GET('/api/v1/revisions', { params: { query: { limit: LOOKED_AT } } }));
  for (const revision of items.filter(({ number }) => number > 0)) {
    const params = { path: { number: revision.number - 1 }, query: { with: revision.number } };
    const { objects } = await answerOf(api.GET('/api/v1/revisions/{number}/compare', { params }));
    if (objects.some((object) => object.id === id)) return revision;
  }
  return null;
}

/** Who changed the object that is being edited, and what. */
export function Conflict({ seen, now }: { seen: Shared; now: Shared }): ReactElement {
  const { id = '', revision } = now;
  const by = useQuery({ queryKey: ['revisions', 'newest of', id, revision], queryFn: () => newestOf(id) }).data ?? null;
  const ago = by === null ? '' : texts.common.ago(span(Math.max(1_000, Date.now() - Date.parse(by.createdAt))));
  return (
    <Alert
      isInline
      component="h2"
      variant="warning"
      title={by === null ? t.outdated : t.outdatedBy(by.actor.userName, ago)}
    >
      <ul className="wrap">
        {differencesOf(seen, now).map(({ pointer, before, after }) => (
          <li key={pointer}>
            {fieldWords(pointer)}: {brief(before)} → <strong>{brief(after)}</strong>
          </li>
        ))}
      </ul>
      <p>{t.outdatedWhy}</p>
    </Alert>
  );
}
