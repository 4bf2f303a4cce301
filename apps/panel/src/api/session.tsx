import { queryOptions, useMutation, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { createContext, useContext, useEffect, type ReactElement, type ReactNode } from 'react';
import { ApiProblem, problemFrom, type Schemas } from '#libs/api-client/browser';
import { answerOf, api, holdRequests, rememberCsrfToken, onUnauthenticated } from './client.js';

/** Send this to `window` during long work, such as an upload, so that the user does not count as inactive. */
export const WORK_EVENT = 'directorate-work';

export type Session = Schemas['SessionView'] & {
  /** The session ended without a logout. The page keeps the user's input until they log in again. */
  readonly hasEnded?: true;
};
type Scope = Session['scopes'][number];

const KEY = ['session'] as const;

function ended(before: Session | null | undefined): Session | null {
  if (before === null || before === undefined) return null;
  holdRequests(true);
  return { ...before, hasEnded: true };
}

/** Reads this browser's session. Returns null if nobody is logged in. */
async function readSession({ client }: { client: QueryClient }): Promise<Session | null> {
  try {
    const session = await answerOf(api.GET('/api/v1/sessions/current'));
    activateSession(client, session);
    return session;
  } catch (error) {
    if (error instanceof ApiProblem && error.status === 401) return ended(client.getQueryData<Session | null>(KEY));
    throw error;
  }
}

/**
 * Activates a session. If the same user has logged in again, the cached data is refetched. If a different user has
 * logged in, the cached data is discarded.
 */
function activateSession(queries: QueryClient, session: Session): void {
  rememberCsrfToken(session.csrfToken);
  holdRequests(false);
  const before = queries.getQueryData<Session | null>(KEY);
  if (before?.hasEnded !== true) return;
  const others = { predicate: ({ queryKey }: { queryKey: readonly unknown[] }) => queryKey[0] !== KEY[0] };
  if (before.userName === session.userName) void queries.invalidateQueries(others);
  else queries.removeQueries(others);
}

export const sessionQuery = queryOptions({
  queryKey: KEY,
  queryFn: readSession,
  staleTime: 60_000,
  refetchInterval: 60_000,
});

export interface Credentials {
  readonly username: string;
  readonly password: string;
  readonly code?: string;
}

let oneTimePassword = '';

/** The one-time password that was entered at login. Empty if it is unknown, such as after a page reload. */
export const typedOneTimePassword = (): string => oneTimePassword;

export function useLogIn(): ReturnType<typeof useMutation<Session, Error, Credentials>> {
  const queries = useQueryClient();
  return useMutation<Session, Error, Credentials>({
    mutationFn: async (credentials) => {
      const body = { ...credentials, cookie: true };
      return answerOf(api.POST('/api/v1/sessions', { body }));
    },
    onSuccess: (session, { password }) => {
      oneTimePassword = session.mustChangePassword ? password : '';
      activateSession(queries, session);
      queries.setQueryData(KEY, session);
    },
  });
}

/** Logs out and clears all cached data, even if the session had already ended on the manager. */
export function useLogOut(): () => Promise<void> {
  const queries = useQueryClient();
  return async () => {
    const { response, error } = await api.DELETE('/api/v1/sessions/current');
    if (!response.ok && response.status !== 401) throw problemFrom(response.status, error);
    rememberCsrfToken(null);
    queries.removeQueries({ predicate: ({ queryKey }) => queryKey[0] !== KEY[0] });
    queries.setQueryData(KEY, null);
  };
}

/** Ends an idle user's session. Their input stays on the page behind the login dialog. */
export function useEndSession(): () => Promise<void> {
  const queries = useQueryClient();
  return async () => {
    await api.DELETE('/api/v1/sessions/current');
    queries.setQueryData<Session | null>(KEY, ended);
  };
}

/** Detects an ended session at the first 401 response, instead of at the next session poll. */
export function useSessionWatch(): void {
  const queries = useQueryClient();
  useEffect(() => {
    const stop = onUnauthenticated(() => void queries.invalidateQueries({ queryKey: KEY, exact: true }));
    return stop;
  }, [queries]);
}

const SessionContext = createContext<Session | null>(null);

export function SessionProvider({ session, children }: { session: Session; children: ReactNode }): ReactElement {
  return <SessionContext value={session}>{children}</SessionContext>;
}

export function useSession(): Session {
  const session = useContext(SessionContext);
  if (session === null) throw new Error('useSession must be called inside a SessionProvider.');
  return session;
}

/** Whether the user's session has this scope. */
export function useMay(scope: Scope): boolean {
  return useSession().scopes.includes(scope);
}

/** A customer sees only their own sites, so the panel must not ask for anything else. */
export const useIsCustomer = (): boolean => !useMay('sites:read');
