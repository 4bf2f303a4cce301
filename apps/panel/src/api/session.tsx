import { queryOptions, useMutation, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { createContext, useContext, useEffect, type ReactElement, type ReactNode } from 'react';
import { ApiProblem, problemFrom, type Schemas } from '#libs/api-client/browser';
import { answerOf, api, holdRequests, rememberProof, whenUnknown } from './client.js';

export type Session = Schemas['SessionView'] & {
  /** It is over, but its user did not leave: what they typed waits until they log in again. */
  readonly hasEnded?: true;
};
type Scope = Session['scopes'][number];

const KEY = ['session'] as const;

function ended(before: Session | null | undefined): Session | null {
  if (before === null || before === undefined) return null;
  holdRequests(true);
  return { ...before, hasEnded: true };
}

/** The session of this browser; null when nobody is logged in. */
async function readSession({ client }: { client: QueryClient }): Promise<Session | null> {
  try {
    const session = await answerOf(api.GET('/api/v1/sessions/current'));
    welcome(client, session);
    return session;
  } catch (error) {
    if (error instanceof ApiProblem && error.status === 401) return ended(client.getQueryData<Session | null>(KEY));
    throw error;
  }
}

/** After a break everything is asked again; of somebody else nothing stays. */
function welcome(queries: QueryClient, session: Session): void {
  rememberProof(session.csrfToken);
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

/** The one-time password as it was typed to log in, until the page is loaded again; empty: unknown. */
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
      welcome(queries, session);
      queries.setQueryData(KEY, session);
    },
  });
}

/** Ends the session; whatever the manager says, nothing stays on the screen. */
export function useLogOut(): () => Promise<void> {
  const queries = useQueryClient();
  return async () => {
    const { response, error } = await api.DELETE('/api/v1/sessions/current');
    if (!response.ok && response.status !== 401) throw problemFrom(response.status, error);
    rememberProof(null);
    queries.removeQueries({ predicate: ({ queryKey }) => queryKey[0] !== KEY[0] });
    queries.setQueryData(KEY, null);
  };
}

/** Ends the session of somebody who is not there; what they typed stays behind the log-in. */
export function useEndSession(): () => Promise<void> {
  const queries = useQueryClient();
  return async () => {
    await api.DELETE('/api/v1/sessions/current');
    queries.setQueryData<Session | null>(KEY, ended);
  };
}

/** Notices at the first refusal that the session is over, rather than at the next look at it. */
export function useSessionWatch(): void {
  const queries = useQueryClient();
  useEffect(() => {
    const stop = whenUnknown(() => void queries.invalidateQueries({ queryKey: KEY, exact: true }));
    return stop;
  }, [queries]);
}

const SessionContext = createContext<Session | null>(null);

export function SessionProvider({ session, children }: { session: Session; children: ReactNode }): ReactElement {
  return <SessionContext value={session}>{children}</SessionContext>;
}

export function useSession(): Session {
  const session = useContext(SessionContext);
  if (session === null) throw new Error('A page without a session');
  return session;
}

/** Whether this user may do it. */
export function useMay(scope: Scope): boolean {
  return useSession().scopes.includes(scope);
}
