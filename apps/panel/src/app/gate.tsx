import { Bullseye, Spinner } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { lazy, Suspense, type ReactElement, type ReactNode } from 'react';
import { SessionProvider, sessionQuery, useSessionWatch } from '../api/session.js';
import { texts } from '../texts/index.js';
import { ProblemCard } from '../ui/problem-card.js';

const LoginPage = lazy(async () => ({ default: (await import('../pages/access/login/login.js')).LoginPage }));
const LogInAgain = lazy(async () => ({ default: (await import('./log-in-again.js')).LogInAgain }));
const NewPasswordPage = lazy(async () => ({
  default: (await import('../pages/access/login/new-password.js')).NewPasswordPage,
}));
const ResetPasswordPage = lazy(async () => ({
  default: (await import('../pages/access/login/reset-password.js')).ResetPasswordPage,
}));

const waiting = (
  <Bullseye>
    <Spinner aria-label={texts.common.loading} />
  </Bullseye>
);

/** Shows the panel only after the user has logged in and replaced any one-time password. */
export function Gate({ children, resetSecret }: { children: ReactNode; resetSecret: string | null }): ReactElement {
  const { data: session, error, isPending, refetch } = useQuery(sessionQuery);
  useSessionWatch();
  if (resetSecret !== null) {
    return (
      <Suspense fallback={waiting}>
        <ResetPasswordPage secret={resetSecret} />
      </Suspense>
    );
  }
  if (isPending) return waiting;
  // `session` keeps its last value when a poll fails, so a logged-in user stays on the page while the manager is down.
  if (session === undefined) {
    return (
      <Bullseye>
        <ProblemCard error={error} onRetry={() => void refetch()} />
      </Bullseye>
    );
  }
  if (session === null || session.mustChangePassword) {
    return (
      <Suspense fallback={waiting}>{session === null ? <LoginPage /> : <NewPasswordPage session={session} />}</Suspense>
    );
  }
  return (
    <SessionProvider key={session.userName} session={session}>
      {children}
      <Suspense>{session.hasEnded === true && <LogInAgain userName={session.userName} />}</Suspense>
    </SessionProvider>
  );
}
