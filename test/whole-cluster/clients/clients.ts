import { appendFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setInterval } from 'node:timers/promises';
import type { Schemas } from '#libs/api-client';
import { messageOf } from '#libs/errors';
import { eventually, sleep } from '../../../lab/src/checks/expect.js';
import { SftpClient } from '../../shared/clients/sftp-client.js';
import { outside, RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';
import { VIRTUAL_IP } from '../cluster/layout.js';
import { PAGE_TEXT, readUploadAccount, SITE_HOME, UPLOAD_KEY_FILE } from '../cluster/site.js';
import { watchRoleAddresses } from './arp.js';
import { type ArpReply, type Attempt, CLIENT_KINDS, type ClientKind, type HealthSample } from './attempt.js';
import { resolveSite } from './dns.js';
import { deliverMail, openInbox } from './mail.js';
import { type ProviderEvent, sendSms, startProvider } from './sms.js';
import { expectCachedPage, expectPage, setVisitLength } from './visitor.js';

const HEALTH_EVERY_MS = 5000;

interface Client {
  readonly everyMs: number;
  /** How many attempts may wait at the same time. */
  readonly maxPending: number;
  /** If true, a failed attempt is repeated with the same idempotency key, as the manual advises. */
  readonly isRetried?: boolean;
  /** Throws unless the cluster acknowledges the attempt. */
  send(key: string): Promise<unknown>;
}

/** Uses every service of the cluster from outside without a pause, and records what happens. */
export class Clients {
  readonly attempts: Attempt[] = [];
  readonly healthSamples: HealthSample[] = [];
  readonly arpReplies: ArpReply[] = [];
  readonly provider: ProviderEvent[] = [];
  /** The texts that reached the SMS provider. */
  readonly deliveredTexts: string[] = [];
  /** When each SMS first reached the provider. */
  readonly deliveredAtMs = new Map<string, number>();
  /** The IDs of the accepted SMS, by their texts. */
  readonly messageIds = new Map<string, string>();
  /** Keeps the keys apart from those of an earlier run on the same disks. */
  private readonly keyPrefix = `k${Date.now().toString(36)}`;
  /** The functions that end the current pause of each client. */
  private readonly wakers = new Map<ClientKind, () => void>();
  private readonly unanswered = new Set<Pick<Attempt, 'kind' | 'key' | 'fromMs'>>();
  private isStopped = false;
  /** While this is true, no client begins an attempt. */
  isPaused = false;

  private constructor(
    private readonly cluster: WholeCluster,
    /** The clients that run without a pause. */
    readonly kinds: readonly ClientKind[],
    private readonly sftp: SftpClient,
    private readonly uploadAccount: Schemas['UploadAccountView'],
  ) {}

  /** The SMS provider has to run before the cluster can be healthy, so this also waits for the cluster. */
  static async start(cluster: WholeCluster, kinds: readonly ClientKind[] = CLIENT_KINDS): Promise<Clients> {
    const { value: account } = await eventually('the manager', RECOVERY_MS, () => readUploadAccount(cluster), 3000);
    const clients = new Clients(cluster, kinds, await SftpClient.open(outside, UPLOAD_KEY_FILE), account);
    await startProvider((event) => clients.recordAtProvider(event));
    await cluster.untilProtected();
    await writeFile(clients.uploadSource, PAGE_TEXT);
    await watchRoleAddresses((reply) => clients.arpReplies.push(reply));
    for (const [kind, client] of clients.describe()) if (kinds.includes(kind)) void clients.repeat(kind, client);
    void clients.sampleHealth();
    return clients;
  }

  /**
   * Lets every client make its next attempt now, even if earlier ones are waiting. After an outage, TCP may not repeat
   * their packets for another half minute.
   */
  wake(): void {
    for (const wake of this.wakers.values()) wake();
  }

  /** Starts a request of each kind at every interval, each from a new visitor, however many are still waiting. */
  async stream(kinds: readonly ClientKind[], everyMs: number, signal: AbortSignal): Promise<void> {
    const chosen = this.describe('/own-file.php').filter(([kind]) => kinds.includes(kind));
    setVisitLength(everyMs);
    for await (const _tick of setInterval(everyMs)) {
      if (signal.aborted) break;
      for (const [kind, client] of chosen)
        void this.attempt(kind, client, `${this.keyPrefix}-${kind}-at-${process.hrtime.bigint()}`);
    }
    setVisitLength();
  }

  /** No client begins another attempt. The SMS provider keeps running. */
  stop(): void {
    this.isStopped = true;
  }

  listAcknowledged(kind: ClientKind): string[] {
    return this.attempts.filter((one) => one.kind === kind && one.failure === null).map(({ key }) => key);
  }

  /** Returns the attempts that are still waiting, as if they failed now. */
  listUnanswered(): Attempt[] {
    return [...this.unanswered].map((begun) => ({ ...begun, toMs: Date.now(), failure: 'no answer yet' }));
  }

  /** Call this after data was removed on purpose, so that later checks do not miss it. */
  forgetHistory(): void {
    for (const records of [this.attempts, this.arpReplies, this.deliveredTexts]) records.length = 0;
  }

  /** Returns the names of the uploaded files that are complete. */
  async listUploads(): Promise<string[]> {
    const listing = await this.sftp.run(this.uploadAccount, `ls -l ${SITE_HOME}/uploads\n`);
    const rows = listing.split('\n').map((line) => line.split(/\s+/));
    return rows.filter((row) => row[4] === String(PAGE_TEXT.length)).map((row) => row.at(-1) ?? '');
  }

  /** Adds a line to `clients.log`, which shows a run from the outside. */
  log(entry: object): void {
    const line = JSON.stringify({ at: new Date().toISOString(), ...entry });
    appendFileSync(join(this.cluster.directory, 'clients.log'), `${line}\n`);
  }

  private get uploadSource(): string {
    return join(this.cluster.directory, 'upload.txt');
  }

  private describe(filePage = '/file.php'): readonly (readonly [ClientKind, Client])[] {
    // With -f, sftp waits until the server has flushed the file.
    const upload = (key: string): Promise<string> =>
      this.sftp.run(this.uploadAccount, `put -f ${this.uploadSource} ${SITE_HOME}/uploads/${key}\n`);
    const change = (key: string): Promise<unknown> =>
      this.cluster.api.send('POST', '/policies', { name: key, spec: {} }, { 'idempotency-key': key });
    return [
      ['page', { everyMs: 500, maxPending: 40, send: () => expectPage('/index.html', PAGE_TEXT) }],
      ['cached', { everyMs: 500, maxPending: 40, send: expectCachedPage }],
      ['file', { everyMs: 1000, maxPending: 4, send: (key) => expectPage(`${filePage}?key=${key}`, 'done') }],
      ['row', { everyMs: 2000, maxPending: 4, send: (key) => expectPage(`/row.php?key=${key}`, 'done') }],
      ['upload', { everyMs: 15_000, maxPending: 3, send: upload }],
      ['sms', { everyMs: 2000, maxPending: 1, isRetried: true, send: (key) => this.sendSms(key) }],
      ['dns', { everyMs: 1000, maxPending: 4, send: resolveSite }],
      ['mail', { everyMs: 10_000, maxPending: 3, send: deliverMail }],
      ['inbox', { everyMs: 10_000, maxPending: 3, send: openInbox }],
      ['change', { everyMs: 15_000, maxPending: 1, isRetried: true, send: change }],
    ];
  }

  private async sendSms(text: string): Promise<void> {
    this.messageIds.set(text, await sendSms(VIRTUAL_IP, text));
  }

  private async attempt(kind: ClientKind, client: Pick<Client, 'send'>, key: string): Promise<boolean> {
    const fromMs = Date.now();
    const begun = { kind, key, fromMs };
    this.unanswered.add(begun);
    const failure = await client.send(key).then(() => null, messageOf);
    this.unanswered.delete(begun);
    const result = { kind, key, fromMs, toMs: Date.now(), failure };
    this.attempts.push(result);
    this.log({ kind, key, ms: result.toMs - fromMs, failure });
    return failure === null;
  }

  private async repeat(kind: ClientKind, client: Client): Promise<void> {
    let pending = 0;
    const attempt = async (key: string): Promise<void> => {
      while (!(await this.attempt(kind, client, key)) && client.isRetried === true) await sleep(1000);
    };
    let isWoken = false;
    for (let count = 1; !this.isStopped; count += 1) {
      if (!this.isPaused && (isWoken || pending < client.maxPending)) {
        pending += 1;
        void attempt(`${this.keyPrefix}-${kind}-${count}`).finally(() => (pending -= 1));
      }
      const woken = new Promise<void>((wake) => this.wakers.set(kind, wake));
      isWoken = await Promise.race([sleep(client.everyMs).then(() => false), woken.then(() => true)]);
    }
  }

  private async sampleHealth(): Promise<void> {
    let lastClaim: string | undefined;
    while (!this.isStopped) {
      // A manager that does not respond makes no claim that could be wrong.
      const health = await this.cluster.api.get<Schemas['HealthView']>('/health').catch(() => null);
      const troubledParts = (health?.parts ?? []).filter(({ state }) => state !== 'up').map(({ name }) => name);
      if (health !== null) {
        const { state, reason } = health;
        this.healthSamples.push({ atMs: Date.now(), state, reason, troubledParts });
        this.log({ kind: 'health', state, reason, troubledParts });
      }
      // Put a new claim to the test at once, because some clients would not try again for 15 seconds.
      const claim = [health?.state, ...troubledParts].join();
      if (claim !== lastClaim) this.wake();
      lastClaim = claim;
      await sleep(HEALTH_EVERY_MS);
    }
  }

  private recordAtProvider(entry: ProviderEvent): void {
    this.provider.push(entry);
    if (entry.text !== undefined) {
      this.deliveredTexts.push(entry.text);
      if (!this.deliveredAtMs.has(entry.text)) this.deliveredAtMs.set(entry.text, Date.now());
    }
    this.log({ kind: 'provider', entry });
  }
}
