import { watch } from 'node:fs';
import { chmod, rm } from 'node:fs/promises';
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import type { ListenOptions } from 'node:net';
import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import { limitBodyTime } from './platform/http/bodies/streamed-bodies.js';
import { DEFAULT_LISTENER_SETTINGS } from './platform/listener/listener-settings.js';
import { readListenerCertificates } from './platform/listener/listener-certificates.js';

/**
 * How long an idle connection stays open. This is longer than the panel and API clients pause between requests, because
 * reusing a connection is cheaper for both sides than opening a new connection.
 */
const KEEP_ALIVE_MS = 65_000;
const POLL_MS = 5000;
/** Waits briefly after a change, because several files may change together. */
const GATHER_MS = 50;
const IDLE_POLL_MS = 100;

export interface Listener {
  readonly server: Server;
  readonly where: string;
}

/** Opens the API's listeners: HTTPS for the network, and plain HTTP for this host only (loopback port, Unix socket). */
export async function listen(config: ManagerConfig, handle: RequestListener): Promise<Listener[]> {
  const listeners: Listener[] = [];
  if (config.apiPort !== 0) {
    const server = await createHttpsServer(config.stateDir, handle);
    // A kernel without IPv6 refuses `::`. If no host is given, Node.js tries `::` and falls back to `0.0.0.0`.
    await listening(server, { port: config.apiPort, host: config.apiAddress === '::' ? undefined : config.apiAddress });
    listeners.push({ server, where: `https://[${config.apiAddress}]:${config.apiPort}` });
  }
  if (config.httpPort !== 0) {
    const server = createServer(handle);
    await listening(server, { port: config.httpPort, host: '127.0.0.1' });
    listeners.push({ server, where: `http://127.0.0.1:${config.httpPort}` });
  }
  if (config.httpSocket !== undefined) {
    await rm(config.httpSocket, { force: true });
    const server = createServer(handle);
    await listening(server, { path: config.httpSocket });
    await chmod(config.httpSocket, 0o660);
    listeners.push({ server, where: config.httpSocket });
  }
  return listeners;
}

/**
 * Creates an HTTPS server that reloads its certificates whenever the state directory changes. Open connections are not
 * affected. Node.js calls `SNICallback` only if the client sends a server name, so clients that connect by address get
 * the cluster's certificate.
 */
async function createHttpsServer(stateDir: string, handle: RequestListener): Promise<TlsServer> {
  // Fall back to the defaults if the admin's TLS settings are unusable, so that the manager stays reachable.
  let certificates = await readListenerCertificates(stateDir).catch(() =>
    readListenerCertificates(stateDir, Promise.resolve(DEFAULT_LISTENER_SETTINGS)),
  );
  const server = createTlsServer(
    { ...certificates.own, SNICallback: (name, done) => done(null, certificates.forName(name)) },
    handle,
  );
  const reload = async (): Promise<void> => {
    const next = await readListenerCertificates(stateDir);
    if (next.mark === certificates.mark) return;
    // Replace the TLS context even if only the uploaded certificate changed. A new context discards the cached TLS
    // sessions, so no client can resume a session with the old certificate.
    server.setSecureContext(next.own);
    certificates = next;
  };
  // Errors are ignored. If a key and a certificate do not match, they are just being replaced, and the next reload
  // succeeds.
  const reloadNow = (): void => void reload().catch(() => undefined);
  const timer = setInterval(reloadNow, POLL_MS).unref();
  let soon: NodeJS.Timeout | undefined;
  const stopWatching = watchDirectory(join(stateDir, 'pki'), () => {
    clearTimeout(soon);
    soon = setTimeout(reloadNow, GATHER_MS).unref();
  });
  server.once('close', () => {
    clearInterval(timer);
    clearTimeout(soon);
    stopWatching();
  });
  return server;
}

/**
 * Watches a directory and returns a function that stops watching. The kernel limits inotify watches, so this may fail;
 * polling covers that case.
 */
function watchDirectory(directory: string, onChange: () => void): () => void {
  try {
    const watcher = watch(directory, { persistent: false }, onChange);
    watcher.on('error', () => watcher.close());
    return () => watcher.close();
  } catch {
    return () => undefined;
  }
}

/** The responses in progress on each server. */
const answering = new WeakMap<Server, Set<ServerResponse>>();

/** An event stream never finishes on its own. */
const isEndless = (response: ServerResponse): boolean =>
  String(response.getHeader('content-type') ?? '').startsWith('text/event-stream');

/**
 * Stops accepting connections. Closes idle connections and event streams at once, and the others after their response
 * or after `graceMs`.
 */
export async function closeListeners(listeners: readonly Listener[], graceMs: number): Promise<void> {
  await Promise.all(
    listeners.map(
      ({ server }) =>
        new Promise<void>((resolve) => {
          const timer = setTimeout(() => server.closeAllConnections(), graceMs);
          const idle = setInterval(() => server.closeIdleConnections(), IDLE_POLL_MS);
          server.close(() => {
            clearTimeout(timer);
            clearInterval(idle);
            resolve();
          });
          server.closeIdleConnections();
          for (const response of answering.get(server) ?? []) if (isEndless(response)) response.destroy();
        }),
    ),
  );
}

function listening(server: Server, where: ListenOptions): Promise<void> {
  const open = new Set<ServerResponse>();
  answering.set(server, open);
  limitBodyTime(server);
  server.on('request', (_request, response) => {
    open.add(response);
    response.once('close', () => open.delete(response));
  });
  return new Promise((resolve, reject) => {
    server.keepAliveTimeout = KEEP_ALIVE_MS;
    server.once('error', reject);
    server.listen(where, () => {
      server.off('error', reject);
      resolve();
    });
  });
}
