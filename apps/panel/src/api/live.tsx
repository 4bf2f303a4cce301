import { useQueryClient, type InvalidateQueryFilters, type Query } from '@tanstack/react-query';
import {
  createContext,
  useContext,
  useEffect,
  useLayoutEffect,
  useState,
  type ReactElement,
  type ReactNode,
} from 'react';
import { subscribeToSharedEvents } from './shared-events.js';

export type LiveState = 'connecting' | 'live' | 'lost';

interface Live {
  readonly state: LiveState;
  /** When the manager was last heard from, or null while the stream is connected. */
  readonly lostAt: number | null;
  /** The connection has been lost for so long that the data on the screen cannot be trusted. */
  readonly isStale: boolean;
}

const LiveContext = createContext<Live>({ state: 'connecting', lostAt: null, isStale: false });
/** Events that arrive within this time cause a single refetch. */
const GATHER_MS = 150;
/** Queries that are not refetched after an event: the session, dry-run previews and history. */
const STILL = ['session', 'preview', 'turns'];
const isLiveQuery = ({ queryKey, meta }: Query): boolean =>
  !STILL.includes(String(queryKey[0])) && meta?.['isStill'] !== true;
export const LIVE_QUERIES: InvalidateQueryFilters = { predicate: isLiveQuery };
/**
 * Selects the queries to refetch when the event stream connects. A query that has already finished or failed may be out
 * of date. A query that is still pending is not.
 */
const KNOWN: InvalidateQueryFilters = {
  predicate: (query) => query.state.status !== 'pending' && isLiveQuery(query),
};
/** An interruption shorter than this does not mark the data as stale. */
const PATIENCE_MS = 2_500;
/** The data is marked as stale at the latest this long after the last message from the manager. */
const LATEST_MS = 9_000;

/**
 * Refetches the visible data after each event from the manager, and exposes the connection state so that pages can show
 * when it is lost.
 */
export function LiveProvider({ children }: { children: ReactNode }): ReactElement {
  const queries = useQueryClient();
  const [state, setState] = useState<LiveState>('connecting');
  const [lostAt, setLostAt] = useState<number | null>(null);
  const [isStale, setStale] = useState(false);
  // A layout effect runs before the pages' effects, so this tab listens before it requests their data.
  useLayoutEffect(() => {
    let pending: number | undefined;
    let isFirst = true;
    const end = subscribeToSharedEvents({
      onOpen: () => {
        setState('live');
        setLostAt(null);
        // Restart requests that are still in flight after a reconnect, because their responses may be older than the
        // events that were missed.
        void queries.invalidateQueries(KNOWN, { cancelRefetch: !isFirst });
        isFirst = false;
      },
      onEvent: () => {
        pending ??= window.setTimeout(() => {
          pending = undefined;
          void queries.invalidateQueries(LIVE_QUERIES);
        }, GATHER_MS);
      },
      onLost: (heardAt) => {
        setState('lost');
        setLostAt((before) => before ?? heardAt ?? Date.now());
      },
    });
    return () => {
      window.clearTimeout(pending);
      end();
    };
  }, [queries]);
  useEffect(() => {
    if (lostAt === null) {
      setStale(false);
      return;
    }
    const timer = window.setTimeout(() => setStale(true), Math.min(PATIENCE_MS, lostAt + LATEST_MS - Date.now()));
    return () => window.clearTimeout(timer);
  }, [lostAt]);
  return <LiveContext value={{ state, lostAt, isStale }}>{children}</LiveContext>;
}

export const useLive = (): Live => useContext(LiveContext);
