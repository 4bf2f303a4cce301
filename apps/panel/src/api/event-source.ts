import type { Schemas } from '#libs/api-client/browser';

/** All event names on the stream. `EventSource` delivers only the names that have a listener. */
const TYPES: Readonly<Record<Schemas['EventType'], true>> = {
  'agent-started': true, 'alarm-cleared': true, 'alarm-raised': true, 'apply-failed': true,
  'configuration-changed': true, 'configuration-created': true, 'configuration-deleted': true, 'drain-finished': true,
  'backup-destination-changed': true, 'recovery-kit-downloaded': true,
  'drift-repaired': true, 'foreign-found': true, 'health-changed': true, 'maintenance-ended': true,
  'maintenance-started': true, 'node-changed': true, 'node-joined': true, 'node-quarantined': true,
  'node-readmitted': true, 'node-removed': true, 'node-state-changed': true, 'pool-changed': true,
  'revision-rolled-back': true, 'service-changed': true, 'service-quarantined': true, 'service-state-changed': true,
  'virtual-ips-moved': true, 'redundancy-changed': true, 'role-switched': true,
}; // prettier-ignore
const SIGNS_OF_LIFE = ['ready', 'beat'] as const;
const STREAM = '/api/v1/events/stream?beats=true&brief=true&configuration=true';
/** `apply` can change many objects in a row, and each event makes every tab read its data again. */
const CONFIGURATION_GATHER_MS = 1_000;
const RETRY_MS = 3_000;
/**
 * The manager sends a heartbeat every 5 seconds. After this much silence the connection counts as dead, even if it is
 * still open.
 */
export const SILENCE_MS = 7_500;
const POLL_MS = 1_000;

export interface StreamListener {
  readonly onOpen: () => void;
  readonly onAlive: () => void;
  readonly onEvent: () => void;
  /**
   * `heardAt` is the time of the last message from the manager, or null if there never was one. `isDead` means that
   * the connection fell silent without being closed.
   */
  readonly onLost: (heardAt: number | null, isDead: boolean) => void;
}

/**
 * Subscribes to the manager's events and reconnects after an error or a long silence. Returns a function that
 * unsubscribes.
 */
export function subscribeToEvents({ onOpen, onAlive, onEvent, onLost }: StreamListener): () => void {
  let source: EventSource;
  let retry: number | undefined;
  let gathering: number | undefined;
  let heardAt: number | null = null;
  let connectedAt = 0;
  const lose = (isDead: boolean): void => {
    onLost(heardAt, isDead);
    if (source.readyState !== EventSource.CLOSED) return;
    // The browser does not reconnect a stream that was refused or closed.
    window.clearTimeout(retry);
    retry = window.setTimeout(connect, RETRY_MS);
  };
  const markAlive = (): void => {
    heardAt = Date.now();
  };
  const gatherChange = (): void => {
    gathering ??= window.setTimeout(() => {
      gathering = undefined;
      onEvent();
    }, CONFIGURATION_GATHER_MS);
  };
  const connect = (): void => {
    connectedAt = Date.now();
    source = new EventSource(STREAM);
    source.onopen = () => {
      markAlive();
      onOpen();
    };
    source.onerror = () => lose(false);
    for (const type of SIGNS_OF_LIFE) {
      source.addEventListener(type, () => {
        markAlive();
        onAlive();
      });
    }
    for (const type of Object.keys(TYPES)) {
      source.addEventListener(type, () => {
        markAlive();
        if (type.startsWith('configuration-')) gatherChange();
        else onEvent();
      });
    }
  };
  const giveUp = (): void => {
    source.close();
    lose(true);
  };
  const silenceTimer = window.setInterval(() => {
    const quietMs = Date.now() - Math.max(heardAt ?? 0, connectedAt);
    if (source.readyState !== EventSource.CLOSED && quietMs > SILENCE_MS) giveUp();
  }, POLL_MS);
  window.addEventListener('offline', giveUp);
  connect();
  return () => {
    window.removeEventListener('offline', giveUp);
    window.clearInterval(silenceTimer);
    window.clearTimeout(retry);
    window.clearTimeout(gathering);
    source.close();
  };
}
