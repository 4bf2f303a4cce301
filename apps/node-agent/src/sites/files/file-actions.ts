import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import {
  FILE_LIMITS,
  type FileAnswer,
  type FileOrder,
  type FileRequest,
  fileRequest,
  FILES_PROTOCOL,
  type ServedSite,
  STAGED_PREFIX,
} from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { type CommandLine, type FileArea, type StartedProgram, startFileWorker } from '#libs/host';
import { managerServerName, readLine, relayBytes } from '#libs/pki';
import type { ImportDirectory } from '../../shared/import-directory.js';
import type { Log } from '../../shared/log.js';
import { peerNames } from '../../shared/peer-names.js';

export interface FileActionsOptions {
  readonly sites: () => readonly ServedSite[];
  readonly inSandbox: (user: string, command: CommandLine) => CommandLine;
  readonly imports: ImportDirectory;
  readonly clusterId: () => string | undefined;
  readonly log: Pick<Log, 'warn'>;
}

interface RunningAction {
  /** Null for the import directory. */
  readonly site: ServedSite | null;
  readonly connection: Duplex;
}

export const ACTIONS_PER_SITE = 8;
/** Each action holds one of the connections that the agent's HTTPS port accepts. */
export const ACTIONS_PER_NODE = 64;
/** The time in which a worker may remove its unfinished files. */
const CLEANUP_MS = 10_000;
const KEEP_ALIVE_MS = 10_000;
const UPGRADED = `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: ${FILES_PROTOCOL}\r\n\r\n`;
const FORBIDDEN = 'HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n';

/** Connects the manager with one worker for each action of the file manager. The agent itself opens no site's file. */
export class FileActions {
  private readonly running = new Set<RunningAction>();

  constructor(private readonly options: FileActionsOptions) {}

  async serve(request: IncomingMessage, connection: Duplex): Promise<void> {
    connection.on('error', () => undefined);
    const clusterId = this.options.clusterId();
    if (clusterId === undefined || !peerNames(request).includes(managerServerName(clusterId))) {
      connection.end(FORBIDDEN, () => connection.destroy());
      return;
    }
    request.socket.setKeepAlive(true, KEEP_ALIVE_MS).setTimeout(FILE_LIMITS.workMs, () => connection.destroy());
    connection.once('end', () => connection.destroy()).write(UPGRADED);
    try {
      await this.start(fileRequest.parse(JSON.parse(await readLine(connection, FILE_LIMITS.lineBytes))), connection);
    } catch (error) {
      const code = error instanceof DomainError && error.code === 'too-many-requests' ? error.code : 'unavailable';
      const answer: FileAnswer = { refusal: { code, message: messageOf(error) } };
      connection.resume().end(`${JSON.stringify(answer)}\n`);
    }
  }

  /** Ends the actions of sites that have been suspended, paused, moved or deleted. */
  endRevoked(): void {
    for (const { site, connection } of this.running)
      if (site !== null && this.findActive(site.id)?.store !== site.store) connection.destroy();
  }

  endAll(): void {
    for (const { connection } of this.running) connection.destroy();
  }

  private async start({ siteId, order }: FileRequest, connection: Duplex): Promise<void> {
    const site = siteId === null ? null : this.findActive(siteId);
    if (site === undefined) throw new Error('The site is not active.');
    const area = site === null ? await this.openImports(order) : this.openSite(site);
    const ofSite = [...this.running].filter((action) => action.site?.id === site?.id);
    if (ofSite.length >= ACTIONS_PER_SITE || this.running.size >= ACTIONS_PER_NODE)
      throw new DomainError('too-many-requests', 'Too many actions on files are running at once.');
    if (connection.destroyed) return;
    const action = { site, connection };
    const worker = startFileWorker(order, area);
    // An action counts until its process has ended, so that a hanging store cannot collect processes without limit.
    this.running.add(action);
    await this.relay(worker, connection).finally(() => this.running.delete(action));
  }

  private async relay(worker: StartedProgram, connection: Duplex): Promise<void> {
    let complaints = '';
    let killTimer: NodeJS.Timeout | undefined;
    const stop = (): void => {
      worker.stdin.destroy();
      worker.stdout.unpipe().resume();
      worker.signal('SIGTERM');
      killTimer = setTimeout(() => worker.signal('SIGKILL'), CLEANUP_MS).unref();
    };
    worker.stderr.on('data', (text: Buffer) => (complaints = (complaints + text.toString()).slice(0, 500)));
    const discardRest = relayBytes(connection.once('close', stop), worker.stdin);
    worker.stdout.pipe(connection, { end: false });
    try {
      const { code } = await worker.ended;
      if (code !== 0 && !connection.destroyed) this.options.log.warn('an action on files failed', { complaints });
    } finally {
      clearTimeout(killTimer);
      connection.off('close', stop);
      discardRest();
      worker.stdin.destroy();
    }
    // Closing with unread data would reset the connection, and the manager would lose the worker's last answer.
    connection.end();
  }

  private openSite({ user }: ServedSite): FileArea {
    return {
      enter: (command) => this.options.inSandbox(user, command),
      newMode: '644',
      usableShare: 1,
      packsDirectories: true,
    };
  }

  /** Root works here, so it stays out of subdirectories, whose contents come from other servers (ADR 0047). */
  private async openImports(order: FileOrder): Promise<FileArea> {
    const { imports } = this.options;
    const names = 'paths' in order ? order.paths : [order.path];
    const isPlain = (name: string): boolean => /^[^./\\][^/\\]*$/.test(name) && !name.startsWith(STAGED_PREFIX);
    const isAllowed = ['read', 'write', 'remove'].includes(order.action) && names.every(isPlain);
    if (!isAllowed && !(order.action === 'list' && order.path === ''))
      throw new Error('A name in the import directory must have no slash or backslash, and not begin with a dot.');
    await imports.prepare();
    const enter = ({ program, args }: CommandLine): CommandLine => ({
      program: '/usr/bin/env',
      args: [`--chdir=${imports.path}`, program, ...args],
    });
    // The directory is usually on the system's own disk.
    return { enter, newMode: '600', usableShare: 0.5, packsDirectories: false };
  }

  private findActive(siteId: string): ServedSite | undefined {
    return this.options.sites().find(({ id, state }) => id === siteId && state === 'active');
  }
}
