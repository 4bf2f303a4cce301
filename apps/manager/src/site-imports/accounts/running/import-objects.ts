import { Injectable } from '@nestjs/common';
import { accountSiteSecrets, type AccountSiteSecrets } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { Accounts } from '../../../accounts/accounts.service.js';
import { AccountLogins } from '../../../accounts/logins/account-logins.js';
import { findAccount } from '../../../accounts/model/account.js';
import type { Change } from '../../../changes/change.js';
import { ChangesService } from '../../../changes/changes.service.js';
import { DatabaseUsers } from '../../../databases/objects/database-users.service.js';
import { Databases } from '../../../databases/objects/databases.service.js';
import { ZoneImports } from '../../../dns/zone-imports.js';
import { MachineQuestions, QuestionFailed } from '../../../fleet/commands/machine-questions.js';
import { ImportedCertificates } from '../../../https/imported-certificates.js';
import { newId } from '../../../platform/common/new-id.js';
import { Clock } from '../../../platform/config/clock.js';
import { lockUntilCommit } from '../../../platform/database/advisory-locks.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { DomainClaim } from '../../../sites/core/domain-claim.js';
import { SitesService } from '../../../sites/core/sites.service.js';
import { CronJobs } from '../../../sites/cron/cron-jobs.service.js';
import { SiteObjectEntity } from '../../../sites/model/site-object.entity.js';
import { SiteEntity } from '../../../sites/model/site.entity.js';
import { UploadAccounts } from '../../../sites/uploads/upload-accounts.service.js';
import type { PlannedSite } from '../../model/account-import.js';
import { saveSiteOrigin } from '../../model/site-origins.js';
import type { Begun, ImportRun } from './import-run.js';

const TERMS = { dryRun: false } as const;
const ANY = { kind: 'any' } as const;
const PATIENCE_MS = 55_000;
const MIB = 2 ** 20;

/** Creates the configuration of an imported account through the same services as the API. What exists is kept. */
@Injectable()
export class ImportObjects {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly questions: MachineQuestions,
    private readonly accounts: Accounts,
    private readonly logins: AccountLogins,
    private readonly sites: SitesService,
    private readonly databases: Databases,
    private readonly databaseUsers: DatabaseUsers,
    private readonly cronJobs: CronJobs,
    private readonly uploads: UploadAccounts,
    private readonly zones: ZoneImports,
    private readonly certificates: ImportedCertificates,
    private readonly clock: Clock,
  ) {}

  /** Creates the account and its sites in one change. A dry run finds what else the API would refuse. */
  async createSites(run: ImportRun, dryRun = false): Promise<void> {
    const { actor, plan, survey, choices } = run;
    const { reader } = this.transactor;
    const account = await findAccount(reader, plan.account);
    const accountId = account?.id ?? newId(this.clock.now());
    const spec = { plan: choices.plan ?? '', email: survey.email ?? '' };
    const changes: Change<unknown>[] =
      account === null ? [this.accounts.creation(actor, { name: plan.account, spec }, { dryRun }, accountId)] : [];
    const { databaseServiceId } = plan;
    const origin = {
      formerUser: survey.user,
      formerHomes: survey.homes,
      databaseServiceId,
      importId: run.id,
      sourceMadeAt: survey.madeAt,
    };
    for (const planned of plan.sites) {
      // After a restart of the manager, this step can run a second time.
      const present = await reader.findOneBy(SiteEntity, { name: planned.name, accountId });
      const siteId = present?.id ?? newId(this.clock.now());
      const change =
        present === null
          ? this.buildCreation(run, planned, siteId, dryRun)
          : this.buildUpdate(run, planned, present, dryRun);
      const work: Change<unknown>['work'] = async (tx) => {
        const changed = await change.work(tx);
        await saveSiteOrigin(tx, { siteId, ...origin });
        return changed;
      };
      changes.push({ ...change, work });
    }
    const subject = { type: 'account', id: accountId, name: plan.account };
    const frame = {
      actor,
      dryRun,
      action: 'account.import',
      title: `Set up the account ${plan.account} from ${run.name}`.slice(0, 200),
    };
    await this.changes.applyAll({ ...frame, subject, changes, prepare: (tx) => lockUntilCommit(tx, 'hosting') });
  }

  /** The panel cannot check cPanel's hashes, so the owner's login has no password at first. */
  async addLogin({ actor, plan }: ImportRun): Promise<Begun> {
    const account = plan.isNewAccount ? await findAccount(this.transactor.reader, plan.account) : null;
    if (account === null) return {};
    const command = `directorate accounts save-login ${account.name}`;
    try {
      await this.changes.store(await this.logins.saving(actor, account.id, { name: account.name }, false));
      return { loginTask: { text: 'Give the owner a password for the panel', command: `${command} ${account.name}` } };
    } catch (error) {
      if (!(error instanceof DomainError)) throw error;
      const text = `The owner has no login for the panel. ${error.message} Choose another name`;
      return { loginTask: { text, command: `${command} NAME` } };
    }
  }

  /** Gives a site its databases and their users, and then what it can work without. */
  async addSettings(run: ImportRun, planned: PlannedSite, site: SiteEntity): Promise<Begun> {
    const { actor, survey } = run;
    const secrets = await this.readSecrets(run, planned);
    const present = await this.transactor.reader.findBy(SiteObjectEntity, { siteId: site.id });
    const find = (kind: string, name: string): SiteObjectEntity | undefined =>
      present.find((one) => one.kind === kind && one.name === name);
    const input = (name: string, spec: object): { site: string; name: string; spec: object } => ({
      site: site.id,
      name,
      spec,
    });
    const service = present.some(({ kind }) => kind === 'database') ? {} : { service: run.plan.databaseServiceId };
    const databases = planned.databases
      .filter(({ name }) => find('database', name) === undefined)
      .map(({ name, quotaMegabytes }) =>
        this.databases.creation(actor, input(name, { ...service, quotaMegabytes }), TERMS),
      );
    const users = secrets.users.map(({ name, passwordHash: password, isReadOnly }) => {
      const granted = planned.databaseUsers.find((user) => user.name === name)?.databases ?? [];
      const spec = { password, databases: granted, access: isReadOnly ? 'read-only' : 'read-write' };
      const user = find('database-user', name);
      // The imported files have the password that is valid on the former server now.
      return user === undefined
        ? this.databaseUsers.creation(actor, input(name, spec), TERMS)
        : this.databaseUsers.modification(actor, user.id, { spec }, ANY, TERMS);
    });
    const jobs = nameNewJobs(secrets.cronJobs, present).map(({ name, ...job }) =>
      this.cronJobs.creation(actor, input(name, { ...job, enabled: false }), TERMS),
    );
    await this.apply(run, site, [...databases, ...users, ...jobs]);

    const tasks = [...secrets.notes];
    const attempt = (what: string, work: () => Promise<unknown>): Promise<unknown> =>
      work().catch((error: unknown) => {
        if (!(error instanceof DomainError)) throw error;
        tasks.push(`${what} of ${site.name} could not be imported: ${error.message}`);
      });
    const hasZone = (domain: string): boolean =>
      present.some(({ kind, spec }) => kind === 'dns-zone' && Reflect.get(spec, 'domain') === domain);
    await attempt('The DNS zones', async () => {
      const files = (secrets.zones ?? []).filter(({ domain }) => planned.zones.includes(domain) && !hasZone(domain));
      const { changes, notes } = await this.zones.plan(actor, site.id, files);
      await this.apply(run, site, changes);
      tasks.push(...notes);
    });
    const { certificate, passwordHash: password } = secrets;
    if (certificate !== null) await attempt('The certificate', () => this.certificates.adopt(site, certificate));
    if (password === null || find('upload-account', survey.user) !== undefined) return { tasks };
    const notes: string[] = [];
    await attempt('The FTP login', async () => {
      await this.apply(run, site, [this.uploads.creation(actor, input(survey.user, { password }), TERMS)]);
      notes.push(`SFTP on port 2222 accepts ${site.name}.${survey.user} with the account's former password.`);
    });
    return { tasks, notes };
  }

  private buildCreation(
    { actor, plan, choices }: ImportRun,
    planned: PlannedSite,
    id: string,
    dryRun: boolean,
  ): Change<unknown> {
    const { name, domains, documentRoot, usesApache, phpVersion, quotaMegabytes } = planned;
    const spec = {
      domains,
      documentRoot,
      usesApache,
      account: plan.account,
      quotaBytes: quotaMegabytes * MIB,
      phpSettings: { version: phpVersion },
      ...(choices.store === undefined ? {} : { store: choices.store }),
      ...(choices.virtualIp === undefined ? {} : { virtualIp: choices.virtualIp }),
    };
    const work: Change<unknown>['work'] = async (tx) => {
      const accountId = (await findAccount(tx, plan.account))?.id ?? null;
      const claim = await DomainClaim.examine(tx, { kind: 'sale', accountId, siteId: id }, domains);
      return this.sites.creation(actor, { name, spec }, { dryRun }, id, claim).work(tx);
    };
    return { ...this.sites.creation(actor, { name, spec }, { dryRun }, id), work };
  }

  private buildUpdate({ actor }: ImportRun, planned: PlannedSite, site: SiteEntity, dryRun: boolean): Change<unknown> {
    const domains = [...new Set([...site.domains, ...planned.domains])];
    const spec = { domains, usesApache: planned.usesApache, phpSettings: { version: planned.phpVersion } };
    return this.sites.modification(actor, site.id, { spec }, ANY, { dryRun });
  }

  private async apply(
    { actor }: ImportRun,
    { id, name }: SiteEntity,
    changes: readonly Change<unknown>[],
  ): Promise<void> {
    if (changes.length === 0) return;
    const frame = { actor, ...TERMS, action: 'account.import', title: `Add imported settings to ${name}` };
    await this.changes.applyAll({
      ...frame,
      subject: { type: 'site', id, name },
      changes,
      prepare: (tx) => lockUntilCommit(tx, 'hosting'),
    });
  }

  private async readSecrets({ id, actor, node }: ImportRun, planned: PlannedSite): Promise<AccountSiteSecrets> {
    const { name: site, domains, cronJobs } = planned;
    const answer = await this.questions
      .queryNode(actor, {
        machineId: node.id,
        machineName: node.name,
        type: 'account.read-site',
        kind: 'account.import',
        patienceMs: PATIENCE_MS,
        payload: {
          importId: id,
          site,
          domains,
          cronJobs,
          databaseUsers: planned.databaseUsers.map(({ name }) => name),
        },
        title: `Read the settings of ${site} on ${node.name}`,
        step: 'Read the settings',
      })
      .catch((cause: unknown) => {
        throw new DomainError(
          cause instanceof QuestionFailed ? 'command-failed' : 'node-unreachable',
          messageOf(cause),
          { cause },
        );
      });
    return accountSiteSecrets.parse(answer);
  }
}

/** Lines of a crontab move, so a job is recognised by what it does. */
function nameNewJobs(
  jobs: AccountSiteSecrets['cronJobs'],
  objects: readonly SiteObjectEntity[],
): (AccountSiteSecrets['cronJobs'][number] & { name: string })[] {
  const present = objects.filter(({ kind }) => kind === 'cron-job');
  const lastNumber = Math.max(0, ...present.map(({ name }) => Number(/^cpanel-(\d+)$/.exec(name)?.[1] ?? 0)));
  return jobs
    .filter(
      (job) =>
        !present.some(({ spec }) =>
          (['schedule', 'command'] as const).every((field) => Reflect.get(spec, field) === job[field]),
        ),
    )
    .map((job, index) => ({ ...job, name: `cpanel-${lastNumber + index + 1}` }));
}
