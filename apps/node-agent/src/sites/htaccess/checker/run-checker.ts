import { chmodSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { CHECK_HEADERS, parseCheckQuestion, purgeFileOf, WEB_USER, type WebPlaces } from '#libs/sites';
import { requireHitChecks } from './hit-checks.js';
import { HostLookups } from './host-lookups.js';
import { become, ROOT, runAs } from './identity.js';
import { SiteChecker, type Verdict } from './site-checker.js';
import { SiteFiles } from './site-files.js';

interface CheckerSettings extends Pick<WebPlaces, 'run' | 'www'> {
  readonly socket: string;
  /** The agent names them, because `resolv.conf` may be a link to a file that the checker cannot see. */
  readonly nameServers: readonly string[];
}

const MAX_BYTES = 128 * 2 ** 20;
const CHECK_EVERY_MS = 1000;
/** How long a checker that has been replaced still answers the questions that it has received. */
const LAST_ANSWERS_MS = 3000;

const respond = (status: number, headers = '', body = ''): string =>
  `HTTP/1.1 ${status} -\r\n${headers}Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;

function renderVerdict({ isClosed, isPersonal, isMissing, isUtf8, readable }: Verdict): string {
  if (isClosed) return respond(403);
  let headers = '';
  if (readable !== undefined)
    headers += `${CHECK_HEADERS.readable}: ${Buffer.from(readable, 'latin1').toString('base64')}\r\n`;
  if (isPersonal === true) headers += `${CHECK_HEADERS.personal}: 1\r\n`;
  if (isMissing === true) headers += `${CHECK_HEADERS.missing}: 1\r\n`;
  if (isUtf8 === true) headers += `${CHECK_HEADERS.utf8}: 1\r\n`;
  return respond(204, headers);
}

/** The sites of one store, as far as they have had requests. */
class Sites {
  private readonly checkers = new Map<string, SiteChecker>();
  private bytes = 0;

  constructor(
    private readonly places: Pick<WebPlaces, 'run' | 'www'>,
    private readonly lookups: HostLookups,
  ) {}

  /** A request without a body comes from the agent, which wants the warnings. */
  async answer(head: string, body: string): Promise<string> {
    if (body === '') {
      const warnings = [...this.checkers].flatMap(([user, { warning }]) =>
        warning === null ? [] : { user, ...warning },
      );
      return respond(200, '', JSON.stringify(warnings));
    }
    const question = parseCheckQuestion(body);
    const checker = this.checkers.get(question.user) ?? this.add(question.user);
    const verdict = await this.lookups.runCheck((recall) => {
      const before = checker.bytes;
      return checker.check({ question, head, recall }).finally(() => {
        this.bytes += Math.max(0, checker.bytes - before);
      });
    });
    if (this.bytes > MAX_BYTES) this.freeMemory();
    if (verdict === null) return respond(500);
    const isUnchecked = verdict.needsHitChecks === true && !requireHitChecks(this.places, question.user, head);
    return renderVerdict(isUnchecked ? { ...verdict, isPersonal: true } : verdict);
  }

  /** Takes one site at a time, and rests at least as long as a round took, which bounds the load on the NFS server. */
  async keepCheckingForChanges(): Promise<void> {
    for (;;) {
      const startMs = performance.now();
      for (const checker of this.checkers.values()) await checker.checkForChanges().catch(logError);
      await sleep(Math.max(CHECK_EVERY_MS, performance.now() - startMs));
    }
  }

  private add(user: string): SiteChecker {
    const purge = (): void =>
      logErrors(() => runAs(ROOT, () => utimesSync(purgeFileOf(this.places, user), new Date(), new Date())));
    const checker = new SiteChecker(new SiteFiles(`${this.places.www}/${user}`), purge);
    this.checkers.set(user, checker);
    return checker;
  }

  /** The sites that use the most memory give it up first. */
  private freeMemory(): void {
    const largestFirst = [...this.checkers.values()].sort((one, other) => other.bytes - one.bytes);
    this.bytes = largestFirst.reduce((sum, { bytes }) => sum + bytes, 0);
    for (const checker of largestFirst) {
      if (this.bytes < MAX_BYTES / 2) return;
      this.bytes -= checker.bytes;
      logErrors(() => checker.forget());
    }
  }
}

function logError(error: unknown): void {
  process.stderr.write(`${new Date().toISOString()} ${String(error)}\n`);
}

function logErrors(work: () => void): void {
  try {
    work();
  } catch (error) {
    logError(error);
  }
}

/** Only nginx and the agent connect, and neither sends a request before it has the answer to the last one. */
function serveConnection(socket: Socket, sites: Sites): void {
  let received = '';
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk: Buffer) => {
    received += chunk.toString('latin1');
    const headEnd = received.indexOf('\r\n\r\n');
    if (headEnd < 0) return;
    const [head, body] = [received.slice(0, headEnd), received.slice(headEnd + 4)];
    if (body.length < Number(/\r\nContent-Length: (\d+)/.exec(head)?.[1] ?? 0)) return;
    received = '';
    sites.answer(head, body).then(
      (response) => socket.write(response),
      (error: unknown) => {
        logError(error);
        socket.write(respond(500));
      },
    );
  });
}

/**
 * The program that the nginx of a store asks about each request (ADR 0067). It starts as root, and checks files as
 * nginx does. It serves until another checker has taken over its socket, so that no request fails.
 */
export function runChecker(settings: CheckerSettings): void {
  const sites = new Sites(settings, new HostLookups(settings.nameServers));
  const draft = `${dirname(settings.socket)}/${process.pid}.new`;
  let inode: number | undefined;
  const hasSocket = (): boolean => statSync(settings.socket, { throwIfNoEntry: false })?.ino === inode;
  rmSync(draft, { force: true });
  const server = createServer((socket) => serveConnection(socket, sites));
  server.listen({ path: draft, backlog: 4096 }, () => {
    // Only nginx may enter the directory.
    chmodSync(draft, 0o666);
    inode = statSync(draft).ino;
    renameSync(draft, settings.socket);
    become({ uid: WEB_USER, gid: WEB_USER });
    void sites.keepCheckingForChanges();
  });
  setInterval(() => {
    if (inode !== undefined && !hasSocket()) setTimeout(() => process.exit(), LAST_ANSWERS_MS);
  }, CHECK_EVERY_MS);
  for (const signal of ['SIGQUIT', 'SIGTERM'])
    process.on(signal, () => {
      if (hasSocket()) runAs(ROOT, () => rmSync(settings.socket));
      process.exit();
    });
}
