import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../api/client.js';
import type { ChangeAnswer, Control } from './edits.js';

export type Revision = Schemas['RevisionView'];

const POLL_MS = 5_000;

export const useRevisions = (limit: number, state?: Revision['state']): UseQueryResult<{ items: Revision[] }> =>
  useQuery({
    queryKey: ['revisions', limit, state],
    queryFn: () => answerOf(api.GET('/api/v1/revisions', { params: { query: { limit, ...(state && { state }) } } })),
    refetchInterval: POLL_MS,
  });

/** The answer to an undo or a restore. */
export interface BackAnswer extends ChangeAnswer {
  readonly effects: readonly Schemas['EffectView'][];
}

export const undo = (number: number, query: Control): Promise<BackAnswer> =>
  answerOf(api.POST('/api/v1/revisions/{number}/undo', { params: { path: { number }, query } })).then(withoutId);

export const restore = (number: number, query: Control): Promise<BackAnswer> =>
  answerOf(api.POST('/api/v1/revisions/{number}/restore', { params: { path: { number }, query } })).then(withoutId);

export const confirm = (number: number): Promise<Revision> =>
  answerOf(api.POST('/api/v1/revisions/{number}/confirm', { params: { path: { number } } }));

const withoutId = ({
  object,
  ...answer
}: Omit<ChangeAnswer, 'object'> & { readonly object: Schemas['RestoredView'] | null }): BackAnswer => ({
  ...answer,
  object: null,
  effects: object?.effects ?? [],
});

/** Formats a field's value for display, leaving out unset parts. */
export function shownValue(value: unknown): string {
  if (value === null || value === undefined) return '–';
  if (Array.isArray(value)) return value.length === 0 ? '–' : value.map(shownValue).join(', ');
  if (typeof value === 'string') return value;
  if (typeof value !== 'object') return JSON.stringify(value);
  const set = Object.entries(value).filter(([, part]) => part !== null);
  return set.map(([field, part]) => `${field} ${shownValue(part)}`).join(', ');
}

/** Formats the time left as `0:59`. Returns `0:00` once the time has passed. */
export function countdown(until: string, now: number): string {
  const left = Math.max(0, Math.ceil((new Date(until).getTime() - now) / 1000));
  return `${Math.floor(left / 60)}:${String(left % 60).padStart(2, '0')}`;
}
