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
import { followEvents } from './event-source.js';

export type LiveState = 'connecting' | 'live' | 'lost';

interface Live {
  readonly state: LiveState;
  /** Since when nothing is heard; null while the stream stands. */
  readonly lostAt: number | null;
  /** Lost for so long that nothing on the screen can be trusted. */
  readonly isStale: boolean;
}

const LiveContext = createContext<Live>({ state: 'connecting', lostAt: null, isStale: false });
/** Events that come together make what is shown fresh once. */
const GATHER_MS = 150;
/** What is asked of the manager again when something happened: not who is logged in, the try of a change, nor what has been. */
const STILL = ['session', 'preview', 'turns'];
const isFollowed = ({ queryKey, meta }: Query): boolean =>
  !STILL.includes(String(queryKey[0])) && meta?.['isStill'] !== true;
export const FOLLOWING: InvalidateQueryFilters = { predicate: isFollowed };
/** What came, or failed, before the stream stood may be otherwise now; what is asked for since is not. */
const KNOWN: InvalidateQueryFilters = {
  predicate: (query) => query.state.status !== 'pending' && isFollowed(query),
};
/** A stream that comes back within this time was not worth a word. */
const PATIENCE_MS = 2_500;
/** However it was lost, it is told this long after the manager was heard last. */
const LATEST_MS = 9_000;

/** Follows the manager's events: each makes what is shown fresh; a lost connection is told, never hidden. */
export function LiveProvider({ children }: { children: ReactNode }): ReactElement {
  const queries = useQueryClient();
  const [state, setState] = useState<LiveState>('connecting');
  const [lostAt, setLostAt] = useState<number | null>(null);
  const [isStale, setStale] = useState(false);
  // Before the effects of the pages: the stream is asked for first, so that nothing happens between its start and the first answers.
  useLayoutEffect(() => {
    let pending: number | undefined;
    let isFirst = true;
    const end = followEvents({
      onOpen: () => {
        setState('live');
        setLostAt(null);
        // An answer that was on its way while the stream was lost may be older than what happened meanwhile.
        void queries.invalidateQueries(KNOWN, { cancelRefetch: !isFirst });
        isFirst = false;
      },
      onEvent: () => {
        pending ??= window.setTimeout(() => {
          pending = undefined;
          void queries.invalidateQueries(FOLLOWING);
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
