import type { Schemas } from '#libs/api-client';
import { listSubjects } from '../../shared/clients/mail-traffic.js';
import { sleep } from '../../../lab/src/checks/expect.js';
import { CLIENT_KINDS, type ClientKind } from '../clients/attempt.js';
import type { Clients } from '../clients/clients.js';
import { readStored } from '../clients/visitor.js';
import { outside, RECOVERY_MS, until, type WholeCluster } from '../cluster/cluster.js';
import { MAILBOX } from '../cluster/layout.js';
import { compareStored } from './observations.js';

/** How long an accepted SMS may wait for the provider once the cluster has recovered. */
const SMS_DELAY_MS = 120_000;
const POLL_MS = 3000;

const describe = (what: string, keys: readonly string[]): string[] =>
  keys.length === 0 ? [] : [`${what} (${keys.length}): ${keys.slice(0, 5).join(', ')}`];

/** Reads back everything that the cluster has acknowledged, through the same interfaces that the clients use. */
export class Audit {
  /** The SMS that are missing or doubled at the provider, and that the cluster itself lists as being in doubt. */
  readonly textsInDoubt = new Set<string>();
  /** A mail arrives again if its node fails between delivering it and deleting it from the queue, as the manual says. */
  readonly doubledMails = new Set<string>();

  constructor(
    private readonly cluster: WholeCluster,
    private readonly clients: Clients,
  ) {}

  /** Returns a sentence for each kind of data that is lost or doubled. */
  async findViolations({ waitsForQueues = true } = {}): Promise<string[]> {
    const acknowledged = new Map(CLIENT_KINDS.map((kind) => [kind, this.clients.listAcknowledged(kind)]));
    const keysOf = (kind: ClientKind): string[] => acknowledged.get(kind) ?? [];
    const site = await until('the site', readStored);
    const results = {
      'lines in a file': compareStored(keysOf('file'), site.file),
      'database rows': compareStored(keysOf('row'), site.row),
      'cron runs': compareStored([], site.cronRuns),
      uploads: compareStored(keysOf('upload'), await until('the uploads', () => this.clients.listUploads())),
      changes: compareStored(keysOf('change'), await until('the policies', () => this.listPolicies())),
      SMS: await this.compareMessages(keysOf('sms'), waitsForQueues ? SMS_DELAY_MS : 0),
      mails: await this.compareMails(keysOf('mail'), waitsForQueues ? RECOVERY_MS : 0),
    };
    return Object.entries(results).flatMap(([what, { lost, doubled }]) => [
      ...describe(`Lost ${what}`, lost),
      ...describe(`Doubled ${what}`, doubled),
    ]);
  }

  private async listPolicies(): Promise<string[]> {
    const names: string[] = [];
    for (let query = ''; ;) {
      const { items, page } = await this.cluster.api.get<{ items: { name: string }[]; page: Schemas['PageLinks'] }>(
        `/policies?limit=500${query}`,
      );
      names.push(...items.map(({ name }) => name));
      if (page.next === null) return names;
      query = `&cursor=${encodeURIComponent(page.next)}`;
    }
  }

  /** Waits for the mails that are still in the queue. */
  private async compareMails(subjects: readonly string[], waitMs: number): Promise<ReturnType<typeof compareStored>> {
    // Not every cluster has a mail service.
    if (subjects.length === 0) return { lost: [], doubled: [] };
    const deadlineMs = Date.now() + waitMs;
    for (;;) {
      const inbox = await until('the mailbox', () => listSubjects(outside, MAILBOX));
      const { lost, doubled } = compareStored(subjects, inbox);
      for (const subject of doubled) this.doubledMails.add(subject);
      if (lost.length === 0 || Date.now() > deadlineMs) return { lost, doubled: [] };
      await sleep(POLL_MS);
    }
  }

  private async compareMessages(texts: readonly string[], waitMs: number): Promise<ReturnType<typeof compareStored>> {
    const deadlineMs = Date.now() + waitMs;
    for (;;) {
      const { lost, doubled } = compareStored(texts, this.clients.deliveredTexts);
      const secret = { lost: await this.dropThoseInDoubt(lost), doubled: await this.dropThoseInDoubt(doubled) };
      if (secret.lost.length + secret.doubled.length === 0 || Date.now() > deadlineMs) return secret;
      await sleep(POLL_MS);
    }
  }

  private async dropThoseInDoubt(texts: readonly string[]): Promise<string[]> {
    for (const text of texts.filter((one) => !this.textsInDoubt.has(one))) {
      const path = `/sms/messages/${this.clients.messageIds.get(text) ?? ''}`;
      const message = await this.cluster.api.get<Schemas['SmsMessageView']>(path).catch(() => null);
      if (message?.state === 'uncertain' || message?.doubled === true) this.textsInDoubt.add(text);
    }
    return texts.filter((text) => !this.textsInDoubt.has(text));
  }
}
