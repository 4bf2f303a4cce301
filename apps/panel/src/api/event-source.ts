import type { Schemas } from '#libs/api-client/browser';
import { abandonReads } from './client.js';

/** Names of events on the stream: a browser hears only those that it was told. */
const TYPES: Readonly<Record<Schemas['EventType'], true>> = {
  'agent-started': true, 'alarm-cleared': true, 'alarm-raised': true, 'apply-failed': true,
  'configuration-changed': true, 'configuration-created': true, 'configuration-deleted': true, 'drain-finished': true,
  'drift-repaired': true, 'foreign-found': true, 'health-changed': true, 'maintenance-ended': true,
  'maintenance-started': true, 'node-changed': true, 'node-joined': true, 'node-quarantined': true,
  'node-readmitted': true, 'node-removed': true, 'node-state-changed': true, 'pool-changed': true,
  'revision-rolled-back': true, 'service-changed': true, 'service-quarantined': true, 'service-state-changed': true,
  'virtual-ips-moved': true, 'redundancy-changed': true, 'role-switched': true,
}; // prettier-ignore
const SIGNS_OF_LIFE = ['ready', 'beat'] as const;
const STREAM = '/api/v1/events/stream?beats=true&brief=true';
const RETRY_MS = 3_000;
/** The manager is heard every 5 seconds: after this time the connection is dead, though nothing closed it. */
const SILENCE_MS = 7_500;
const LOOK_MS = 1_000;

export interface StreamListener {
  readonly onOpen: () => void;
  readonly onEvent: () => void;
  /** `heardAt`: when the manager was heard last; null: never. */
  readonly onLost: (heardAt: number | null) => void;
}

/** Follows the manager's events, again after each break, also one that only silence tells; the answer ends it. */
export function followEvents({ onOpen, onEvent, onLost }: StreamListener): () => void {
  let source: EventSource;
  let retry: number | undefined;
  let heardAt: number | null = null;
  let connectedAt = 0;
  const lose = (): void => {
    onLost(heardAt);
    if (source.readyState !== EventSource.CLOSED) return;
    // A stream that was refused or given up does not try again by itself.
    window.clearTimeout(retry);
    retry = window.setTimeout(connect, RETRY_MS);
  };
  const hear = (): void => {
    heardAt = Date.now();
  };
  const connect = (): void => {
    connectedAt = Date.now();
    source = new EventSource(STREAM);
    source.onopen = () => {
      hear();
      onOpen();
    };
    source.onerror = lose;
    for (const type of SIGNS_OF_LIFE) source.addEventListener(type, hear);
    for (const type of Object.keys(TYPES)) {
      source.addEventListener(type, () => {
        hear();
        onEvent();
      });
    }
  };
  const giveUp = (): void => {
    source.close();
    abandonReads();
    lose();
  };
  const look = window.setInterval(() => {
    const quietMs = Date.now() - Math.max(heardAt ?? 0, connectedAt);
    if (source.readyState !== EventSource.CLOSED && quietMs > SILENCE_MS) giveUp();
  }, LOOK_MS);
  window.addEventListener('offline', giveUp);
  connect();
  return () => {
    window.removeEventListener('offline', giveUp);
    window.clearInterval(look);
    window.clearTimeout(retry);
    source.close();
  };
}
