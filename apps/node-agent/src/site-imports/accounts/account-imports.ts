import {
  type AccountFilesResult,
  type AccountSiteSecrets,
  type AccountSurvey,
  type CommandPayload,
  CPANEL_ZONES_MAX_LENGTH,
} from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import type { ImportDirectory } from '../../shared/import-directory.js';
import { Mutex } from '../../shared/mutex.js';
import { asSiteUser, statAsSite } from '../../shared/site-user.js';
import { HOUR_MS, withTimeLimit } from '../../shared/time-limit.js';
import { explaining, type SiteImports } from '../files/site-imports.js';
import type { ImportParts } from './import-parts.js';
import { readSettings } from './reading/account-settings.js';
import { findCertificate } from './reading/survey-account.js';
import { copySiteFiles, publishSiteFiles, removeSiteCopy, type SiteHome } from './site-files.js';
import { fetchAccount } from './sources/fetch-account.js';
import { unpackBackup } from './sources/unpack-backup.js';
import { Staging } from './staging.js';

const TIME_LIMIT_MS = 48 * HOUR_MS;
const CREATION_MS = 120_000;
const POLL_MS = 200;

/** Carries out the steps with which the manager imports a whole account (ADR 0060). */
export class AccountImports {
  /** The work in progress on each import. */
  private readonly running = new Map<
    string,
    { readonly turns: Mutex; readonly stop: AbortController; count: number }
  >();

  constructor(
    private readonly imports: ImportDirectory,
    private readonly sites: Pick<SiteImports, 'findSiteDirectory'>,
    private readonly parts: ImportParts,
    private readonly clock: Clock,
  ) {}

  unpack(order: CommandPayload<'account.unpack'>): Promise<AccountSurvey> {
    return this.run(order, (signal) => unpackBackup(this.imports, order, signal));
  }

  fetch(
    order: CommandPayload<'account.fetch'>,
    onProgress: (percent: number, line: string) => void,
  ): Promise<AccountSurvey> {
    return this.run(order, (signal) => fetchAccount(this.imports, order, onProgress, signal));
  }

  fetchPart(order: CommandPayload<'account.fetch-part'>): Promise<void> {
    return this.run(order, (signal) => this.parts.fetch(order, signal));
  }

  readSite(question: CommandPayload<'account.read-site'>): Promise<AccountSiteSecrets> {
    return explaining(async () => {
      const staging = new Staging(this.imports, question.importId);
      const { users, cronJobs, passwordHash } = await staging.requireRecord();
      const texts = await readSettings(staging.pathOf('files'));
      const zones = question.domains
        .map((domain) => ({ domain, text: texts.get(`dnszones/${domain}.db`) ?? '' }))
        .filter(({ text }) => text !== '');
      const doZonesFit = JSON.stringify(zones).length <= CPANEL_ZONES_MAX_LENGTH;
      return {
        users: users.filter(({ name }) => question.databaseUsers.includes(name)),
        cronJobs: question.cronJobs.flatMap((index) => cronJobs[index] ?? []),
        zones: doZonesFit ? zones : [],
        certificate: findCertificate(texts, question.domains),
        passwordHash,
        notes: doZonesFit
          ? []
          : ['The DNS zones were skipped, because they are too large. Import their files one by one.'],
      };
    });
  }

  copyFiles(order: CommandPayload<'account.copy-files'>): Promise<AccountFilesResult> {
    return this.run(order, async (signal) => {
      const site = await this.waitForSite(order);
      return copySiteFiles(new Staging(this.imports, order.importId), site, order, signal);
    });
  }

  publish(order: CommandPayload<'account.publish'>, commandId?: string): Promise<{ readonly former: string | null }> {
    return explaining(async () => ({
      former: await publishSiteFiles(await this.waitForSite(order), order.importId, this.clock.now(), commandId),
    }));
  }

  /** Stops what is running for the import, and deletes this node's copy. */
  async discard(order: CommandPayload<'account.discard'>): Promise<void> {
    this.running.get(order.importId)?.stop.abort(new DomainError('conflict', 'The import was removed.'));
    await this.takeTurn(order.importId, async () => {
      await new Staging(this.imports, order.importId).remove();
      for (const home of order.sites.flatMap((site) => this.findSite(site) ?? []))
        await removeSiteCopy(home, order.importId);
    });
  }

  private run<T>({ importId }: { readonly importId: string }, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    return explaining(() =>
      this.takeTurn(importId, (stop) =>
        withTimeLimit(this.clock, TIME_LIMIT_MS, 'The copy', (late) => work(AbortSignal.any([stop, late]))),
      ),
    );
  }

  /** A command that the manager has given up on can still be running when the import is resumed. */
  private async takeTurn<T>(importId: string, work: (stop: AbortSignal) => Promise<T>): Promise<T> {
    const entry = this.running.get(importId) ?? { turns: new Mutex(), stop: new AbortController(), count: 0 };
    this.running.set(importId, entry);
    entry.count += 1;
    try {
      return await entry.turns.run(() => work(entry.stop.signal));
    } finally {
      entry.count -= 1;
      if (entry.count === 0) this.running.delete(importId);
    }
  }

  private findSite(place: CommandPayload<'account.discard'>['sites'][number]): SiteHome | null {
    const found = this.sites.findSiteDirectory(place);
    return found && { user: place.site, uid: found.uid, path: `${found.www}/${place.site}` };
  }

  /** The command can overtake the document that creates the site's directory. */
  private async waitForSite(order: CommandPayload<'account.publish'>): Promise<SiteHome> {
    for (let waitedMs = 0; waitedMs < CREATION_MS; waitedMs += POLL_MS) {
      const home = this.findSite(order);
      if (home !== null && (await statAsSite(asSiteUser(home.uid), `${home.path}/html`)) !== null) return home;
      await this.clock.sleep(POLL_MS);
    }
    throw new DomainError('not-found', `This node does not have the directory of ${order.site}.`, {
      hint: 'Check the status of the site and of its store.',
    });
  }
}
