import { mkdir } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import type { MailSection, ServedSite } from '#libs/contracts';
import type { CommandRunner } from '#libs/host';
import {
  type DovecotVersion,
  listFailedLogins,
  type MailPlan,
  mailPathsOf,
  type MailProgram,
  planMail,
  renderBlockedAddresses,
  renderMailFiles,
} from '#libs/mail';
import { readFileId } from '../shared/file-id.js';
import type { Log } from '../shared/log.js';
import { type FailedLogin, LoginBrake } from '../shared/login-brake.js';
import { ConfigFiles } from './config-files.js';
import { DOVECOT_PROGRAM } from './mail-daemons.js';
import {
  type MailGroups,
  type MailHost,
  linkSiteSockets,
  prepareMailDirectories,
  removeMailDirectories,
} from './mail-directories.js';
import { assertMailPackages } from './mail-packages.js';
import type { MailServers, MailServersOptions } from './mail-servers.js';
import { type StorageFaults, toMailSites } from './mail-sites.js';
import { findRevokedSites, recordSessionTerms } from './session-terms.js';

export interface MailConfigurationOptions extends Pick<MailServersOptions, 'state' | 'places' | 'clock'> {
  readonly host: MailHost;
  readonly runner: CommandRunner;
  readonly log: Pick<Log, 'warn'>;
}

/** Dovecot checks its files of accounts for changes at most once a second. */
const ACCOUNTS_MS = 1100;

/** Keeps the configuration of the mail servers current, on the holder and on the standbys. */
export class MailConfiguration {
  /** What the files say. Null until they have been written. */
  plan: MailPlan | null = null;
  private readonly files: ConfigFiles;
  private readonly pendingReloads = new Set<MailProgram>();
  private inputs: readonly unknown[] = [];
  /** The part of the inputs that the files depend on. Most changes of sites leave it as it is. */
  private rendered: readonly unknown[] = [];
  private prepared: { readonly groups: MailGroups; readonly brake: LoginBrake } | null = null;

  constructor(
    private readonly options: MailConfigurationOptions,
    private readonly servers: MailServers,
  ) {
    this.files = new ConfigFiles(mailPathsOf(options.places));
  }

  /** Returns true if a file has changed. */
  async apply(section: MailSection, served: readonly ServedSite[], faults: StorageFaults): Promise<boolean> {
    const { state, places, host } = this.options;
    assertMailPackages(section);
    // This directory shows a later agent that there is something to remove.
    if (this.prepared === null) await mkdir(state, { recursive: true, mode: 0o700 });
    this.prepared ??= {
      groups: await prepareMailDirectories(places, host, section.queueUid),
      brake: this.createBrake(),
    };
    await this.prepared.brake.check();
    // An upgrade can install a Dovecot that does not read the files of the former version.
    const dovecotId = readFileId(DOVECOT_PROGRAM);
    const inputs = [section, served, JSON.stringify(faults), dovecotId];
    if (inputs.every((input, index) => input === this.inputs[index])) return false;
    const sites = toMailSites(section, served, places.stores, faults);
    if (isDeepStrictEqual([section, sites, dovecotId], this.rendered)) {
      this.inputs = inputs;
      return false;
    }
    // A write that fails halfway leaves files that match no inputs.
    [this.inputs, this.rendered] = [[], []];
    const plan = planMail(section, sites);
    const hasChanged = await this.write(plan, this.prepared.groups);
    [this.plan, this.inputs, this.rendered] = [plan, inputs, [section, sites, dovecotId]];
    return hasChanged;
  }

  async remove(): Promise<void> {
    [this.plan, this.inputs, this.rendered, this.prepared] = [null, [], [], null];
    this.files.forget();
    await removeMailDirectories(this.options.places, this.options.host);
  }

  private async write(plan: MailPlan, groups: MailGroups): Promise<boolean> {
    const { servers, pendingReloads } = this;
    let hasChanged = false;
    await linkSiteSockets(this.options.places, new Set(plan.domains.map(({ site }) => site.name)));
    await this.files.write(renderMailFiles(plan, this.options.places, await this.readVersion()), groups, (reloads) => {
      hasChanged = true;
      for (const program of reloads) pendingReloads.add(program);
    });
    for (const program of pendingReloads) await servers.reload(program);
    pendingReloads.clear();
    const revoked = await findRevokedSites(this.options.places, plan);
    if (revoked.size > 0 && (await servers.isRunning('dovecot'))) {
      await this.options.clock.sleep(ACCOUNTS_MS);
      await servers.endSessionsOf(revoked);
    }
    await recordSessionTerms(this.options.places, plan);
    return hasChanged;
  }

  private async readVersion(): Promise<DovecotVersion> {
    const { stdout } = await this.options.runner.run({ program: 'dovecot', args: ['--version'] });
    return stdout.startsWith('2.3.') ? '2.3' : '2.4';
  }

  /**
   * All sites of an app server share its address, so that address is blocked only for the mailbox whose password was
   * guessed. The login of `mail()` is no mailbox, and is never blocked.
   */
  private readFailedLogins(text: string): FailedLogin[] {
    const logins = listFailedLogins(text);
    if (logins.length === 0) return [];
    const mailboxes = new Set(this.plan?.mailboxes.map(({ address }) => address));
    return logins.flatMap((login): FailedLogin[] => {
      if (this.plan?.service.appServerAddresses.includes(login.address) !== true) return [login.address];
      return mailboxes.has(login.account) ? [login] : [];
    });
  }

  private createBrake(): LoginBrake {
    const { places, clock, log } = this.options;
    const { dovecotLog: loginLog, blockList } = mailPathsOf(places);
    const formats = {
      readFailedLogins: (text: string) => this.readFailedLogins(text),
      renderBlockList: renderBlockedAddresses,
    };
    return new LoginBrake({ name: 'mail', loginLog, blockList, maxLogBytes: Infinity, ...formats }, clock, log);
  }
}
