import { abandonReads } from './client.js';
import { SILENCE_MS, type StreamListener, subscribeToEvents } from './event-source.js';

const NAME = 'directorate-events';
const POLL_MS = 1_000;

/** What the tab with the stream passes on. A new tab sends `question` to learn the state of the stream. */
type News =
  | { readonly type: 'open' | 'alive' | 'event' | 'question' }
  | { readonly type: 'lost'; readonly heardAt: number | null; readonly isDead: boolean };

export type EventListener = Pick<StreamListener, 'onOpen' | 'onEvent'> & {
  /** `heardAt` is the time of the last message from the manager, or null if there never was one. */
  readonly onLost: (heardAt: number | null) => void;
};

/**
 * Subscribes to the manager's events through one stream for all tabs, because a browser opens only six connections to
 * a server. The tab that holds a lock has the stream. Returns a function that unsubscribes.
 */
export function subscribeToSharedEvents({ onOpen, onEvent, onLost }: EventListener): () => void {
  const channel = new BroadcastChannel(NAME);
  let claim = new AbortController();
  let hasStream = false;
  let isLive = false;
  let heardAt: number | null = null;
  let toldAt = Date.now();

  const handle = (news: News): void => {
    toldAt = Date.now();
    if (news.type === 'lost') {
      isLive = false;
      if (news.isDead) abandonReads();
      onLost(news.heardAt ?? heardAt);
      return;
    }
    heardAt = toldAt;
    if (news.type === 'open' || !isLive) onOpen();
    isLive = true;
    if (news.type === 'event') onEvent();
  };
  const share = (news: News): void => {
    channel.postMessage(news);
    handle(news);
  };
  channel.onmessage = ({ data }: MessageEvent<News>) => {
    if (data.type !== 'question') handle(data);
    else if (hasStream && isLive) channel.postMessage({ type: 'alive' } satisfies News);
  };

  const holdStream = (signal: AbortSignal): Promise<void> =>
    new Promise((resolve) => {
      if (signal.aborted) {
        resolve();
        return;
      }
      hasStream = true;
      const end = subscribeToEvents({
        onOpen: () => share({ type: 'open' }),
        onAlive: () => share({ type: 'alive' }),
        onEvent: () => share({ type: 'event' }),
        onLost: (lastHeardAt, isDead) => share({ type: 'lost', heardAt: lastHeardAt, isDead }),
      });
      signal.addEventListener('abort', () => {
        hasStream = false;
        end();
        resolve();
      });
    });
  const requestStream = (steal: boolean): void => {
    claim.abort();
    claim = new AbortController();
    const { signal } = claim;
    navigator.locks
      .request(NAME, steal ? { steal } : { signal }, () => holdStream(signal))
      .catch(() => {
        // Another tab has taken the lock away, so wait in line again.
        if (!signal.aborted) requestStream(false);
      });
  };
  // A browser freezes background tabs or slows their timers, so the tab with the stream can fall silent.
  const silenceTimer = window.setInterval(() => {
    if (hasStream || document.hidden || Date.now() - toldAt <= SILENCE_MS) return;
    handle({ type: 'lost', heardAt, isDead: false });
    requestStream(true);
  }, POLL_MS);

  requestStream(false);
  channel.postMessage({ type: 'question' } satisfies News);
  return () => {
    window.clearInterval(silenceTimer);
    claim.abort();
    channel.close();
  };
}
