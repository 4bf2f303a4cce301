import { lazy, Suspense, useEffect, useRef, useState, type ReactElement } from 'react';
import { useEndSession, useLogOut, useSession, WORK_EVENT } from '../api/session.js';
import { endingOf, type Ending } from './session-end.js';

const SessionDialog = lazy(async () => ({ default: (await import('./session-dialog.js')).SessionDialog }));
const TOUCHES = ['pointerdown', 'keydown', 'wheel', WORK_EVENT] as const;

/**
 * Warns an inactive user and then ends the session. The manager cannot detect inactivity, because the page's polling
 * keeps the session alive.
 */
export function SessionWarning(): ReactElement | null {
  const session = useSession();
  const logOut = useLogOut();
  const endSession = useEndSession();
  const touchedAt = useRef(Date.now());
  const [ending, setEnding] = useState<Ending | null>(null);
  const [isEndSeen, setEndSeen] = useState(false);
  const isWarned = ending !== null;
  useEffect(() => {
    if (session.hasEnded === true) return;
    const touch = (): void => {
      // Once the warning is shown, only answering it counts as activity.
      if (!isWarned) touchedAt.current = Date.now();
    };
    for (const name of TOUCHES) window.addEventListener(name, touch, { passive: true, capture: true });
    const timer = window.setInterval(() => {
      const now = endingOf(session, touchedAt.current, Date.now());
      setEnding(now);
      if (now?.leftMs === 0) void endSession();
    }, 1_000);
    return () => {
      for (const name of TOUCHES) window.removeEventListener(name, touch, { capture: true });
      window.clearInterval(timer);
    };
  }, [session, endSession, isWarned]);
  if (session.hasEnded === true || ending === null || (ending.kind === 'end' && isEndSeen)) return null;
  const stay = (): void => {
    touchedAt.current = Date.now();
    if (ending.kind === 'end') setEndSeen(true);
    setEnding(null);
  };
  return (
    <Suspense>
      <SessionDialog ending={ending} onStay={stay} onLeave={() => void logOut()} />
    </Suspense>
  );
}
