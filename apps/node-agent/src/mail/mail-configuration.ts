import { mkdir } from 'node:fs/promises';
import { availableParallelism, totalmem } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import type { MailSection, ServedSite } from '#libs/contracts';
import type { CommandRunner, ProcessUser } from '#libs/host';
import {
  type DovecotVersion,
  listFailedLogins,
  type MailPlan,
  mailPathsOf,
  type MailProgram,
  type NodeSize,
  planMail,
  renderBlockedAddresses,
  renderMailFiles,
} from '#libs/mail';
import { readFileId } from '../shared/file-id.js';
import type { Log } from '../shared/log.js';
import { type FailedLogin, LoginBrake } from '../shared/login-brake.js';
import { makeDirectory, removeDirectory } from '../shared/run-files.js';
import { hasBayesStore, renderBayesFile } from './bayes-store.js';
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
import { listRuleFiles } from './rules/rule-files.js';
import { findRevokedSessions, recordSessionTerms } from './session-terms.js';

export interface MailConfigurationOptions extends Pick<MailServersOptions, 'state' | 'places' | 'clock' | 'effects'> {
  readonly host: MailHost;
  readonly runner: CommandRunner;
  readonly log: Pick<Log, 'warn'>;
}

/** What is needed to read other IMAP servers. */
export interface ImapClientHost {
  readonly version: DovecotVersion;
  /** Has access to no mail and no passwords of this cluster. */
  readonly user: ProcessUser;
  /** For files with passwords. It is in memory. */
  readonly directory: string;
}

/** Dovecot checks its files of accounts for changes at most once a second. */
const ACCOUNTS_MS = 1100;
const IMAP_CLIENT_USER = 'dovenull';
/** The exit status of doveadm for a mailbox without sessions. */
const NOBODY_KICKED = 68;
/** With more changes than this at once, it is faster to end all sessions of their sites. */
const KICKS_MAX = 50;

export const readNodeSize = (): NodeSize => ({ cpuCount: availableParallelism(), memoryBytes: totalmem() });
const imapClientDirectoryOf = ({ run }: MailConfigurationOptions['places']): string => `${run}/imap-clients`;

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
    // An agent that died during a fetch has left a password there.
    if (this.prepared === null) await removeDirectory(imapClientDirectoryOf(places));
    this.prepared ??= {
      groups: await prepareMailDirectories(places, host, section.queueUid),
      brake: this.createBrake(),
    };
    await this.prepared.brake.check();
    // An upgrade can install a Dovecot that does not read the files of the former version.
    const programs = `${readFileId(DOVECOT_PROGRAM)} ${hasBayesStore()}`;
    const inputs = [section, served, JSON.stringify(faults), programs];
    if (inputs.every((input, index) => input === this.inputs[index])) return false;
    const sites = toMailSites(section, served, places.stores, faults);
    if (isDeepStrictEqual([section, sites, programs], this.rendered)) {
      this.inputs = inputs;
      return false;
    }
    // A write that fails halfway leaves files that match no inputs.
    [this.inputs, this.rendered] = [[], []];
    const plan = planMail(section, sites);
    const hasChanged = await this.write(plan, this.prepared.groups);
    if (hasChanged) await this.expectAccountsToBeRead();
    [this.plan, this.inputs, this.rendered] = [plan, inputs, [section, sites, programs]];
    return hasChanged;
  }

  requireBrake(): LoginBrake {
    if (this.prepared === null) throw new Error('This node is not part of the mail service.');
    return this.prepared.brake;
  }

  async describeImapClient(): Promise<ImapClientHost> {
    const { users, groups } = await this.options.host.accounts();
    const [uid, gid] = [users.get(IMAP_CLIENT_USER), groups.get(IMAP_CLIENT_USER)];
    if (uid === undefined || gid === undefined)
      throw new Error(`The account ${IMAP_CLIENT_USER} does not exist. Install dovecot-core again.`);
    const directory = imapClientDirectoryOf(this.options.places);
    await makeDirectory(directory, 0o711);
    return { version: await this.readVersion(), user: { uid, gid }, directory };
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
    const host = { version: await this.readVersion(), ...readNodeSize() };
    const paths = mailPathsOf(this.options.places);
    const files = renderMailFiles(plan, this.options.places, host);
    await this.files.write(new Map([...listRuleFiles(paths), renderBayesFile(paths), ...files]), groups, (reloads) => {
      hasChanged = true;
      for (const program of reloads) pendingReloads.add(program);
    });
    for (const program of pendingReloads) await servers.reload(program);
    pendingReloads.clear();
    await this.endRevokedSessions(plan);
    await recordSessionTerms(this.options.places, plan);
    return hasChanged;
  }

  private async expectAccountsToBeRead(): Promise<void> {
    const { clock, effects } = this.options;
    if (!(await this.servers.isRunning('dovecot'))) return;
    const readAtMs = clock.monotonicMs() + ACCOUNTS_MS;
    effects?.expect('Dovecot has not read its accounts yet.', () => clock.monotonicMs() >= readAtMs);
  }

  private async endRevokedSessions(plan: MailPlan): Promise<void> {
    const { places, clock, runner } = this.options;
    const { uids, logins } = await findRevokedSessions(places, plan);
    if (uids.size + logins.size === 0 || !(await this.servers.isRunning('dovecot'))) return;
    await clock.sleep(ACCOUNTS_MS);
    for (const [address, uid] of logins) {
      if (logins.size > KICKS_MAX) uids.add(uid);
      if (uids.has(uid)) continue;
      const args = ['-c', mailPathsOf(places).dovecotConfig, 'kick', address];
      await runner.run({ program: 'doveadm', args, expectedExitCodes: [0, NOBODY_KICKED] }).catch(() => uids.add(uid));
    }
    if (uids.size > 0) await this.servers.endSessionsOf(uids);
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
      const isAddressExempt = this.plan?.service.appServerAddresses.includes(login.address) === true;
      return isAddressExempt && !mailboxes.has(login.account) ? [] : [{ ...login, isAddressExempt }];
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
