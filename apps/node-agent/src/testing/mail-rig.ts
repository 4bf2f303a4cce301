import { X509Certificate } from 'node:crypto';
import { chmod, chown, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { Readable } from 'node:stream';
import {
  MAIL_PORTS,
  MAIL_QUEUE_OWNER,
  type MailSection,
  type ObservedMailServer,
  type ServedSite,
  type SingleMailSection,
  SITES_LOGIN,
  type WriterRole,
} from '#libs/contracts';
import {
  BackgroundProcesses,
  type BackgroundStart,
  LinuxSites,
  MAIL_SUBMITTER_SCRIPT,
  renderSubmitterTable,
  SENDMAIL_SCRIPT,
  SpawnRunner,
} from '#libs/host';
import type { MailPlaces } from '#libs/mail';
import type { Term } from '#libs/redundancy';
import { PendingEffects } from '../machine-state/pending-effects.js';
import { mailCommands } from '../mail/mail-commands.js';
import { MailPart } from '../mail/mail.part.js';
import { systemClock } from '../shared/clock.js';
import { ImportDirectory } from '../shared/import-directory.js';
import { asSiteUser } from '../shared/site-user.js';
import { StateDirectory } from '../shared/state-directory.js';
import { mailImportCommands } from '../site-imports/mail/mail-import-commands.js';
import { SeenStores } from '../storage/store-states.js';
import { documentOf } from './machine-rig.js';
import { MailWorld } from './mail-world.js';
import { openNamespaceNetwork } from './namespace-network.js';
import { listWarnings } from './warnings.js';

export const QUEUE_UID = 58_400;

/** The driver of the mail service reads nothing of its role, and only the signal of its term. */
const ROLE = {} as WriterRole;
const TERM = { signal: new AbortController().signal } as Term;

export class ProcessesInNamespace extends BackgroundProcesses {
  constructor(private readonly namespace: string) {
    super(null);
  }

  override start(wanted: BackgroundStart): ReturnType<BackgroundProcesses['start']> {
    return super.start({
      ...wanted,
      program: '/usr/bin/ip',
      args: ['netns', 'exec', this.namespace, wanted.program, ...wanted.args],
    });
  }
}

/** Rigs that run at the same time share the user of the queue, so only the last of them removes it. */
class SharedSites extends LinuxSites {
  override async removeUser(name: string): Promise<void> {
    const nodes = (await readdir('/run/netns')).filter((namespace) => /^dmail-\d+a$/.test(namespace));
    if (nodes.length <= 1) await super.removeUser(name);
  }
}

/** A node with real mail servers and the sites' real sendmail, in a network namespace. Its store is a directory. */
export class MailRig {
  readonly world: MailWorld;
  readonly places: MailPlaces;
  readonly stores = new SeenStores();
  readonly effects = new PendingEffects(systemClock);
  part: MailPart;
  /** How far the agent's clock is ahead. */
  passedMs = 0;
  private document = documentOf(0);
  private formerDocument = this.document;
  readonly clock = {
    ...systemClock,
    now: () => new Date(Date.now() + this.passedMs),
    monotonicMs: () => performance.now() + this.passedMs,
  };

  private constructor(readonly root: string) {
    this.world = new MailWorld(root);
    this.places = {
      run: `${root}/run`,
      data: `${root}/data`,
      stores: `${root}/stores`,
      sendmail: `${root}/submit/sendmail.pl`,
    };
    this.part = this.createPart();
  }

  static async create(sites: readonly ServedSite[], dnsOptions: readonly string[]): Promise<MailRig> {
    const rig = new MailRig(await mkdtemp(`${tmpdir()}/directorate-mail-`));
    await chmod(rig.root, 0o755);
    for (const name of ['submit', 'imports', 'agent']) await mkdir(`${rig.root}/${name}`);
    for (const { user, uid } of [...sites, { user: MAIL_QUEUE_OWNER, uid: QUEUE_UID }]) {
      await mkdir(`${rig.places.stores}/main/${user}`, { recursive: true });
      await chown(`${rig.places.stores}/main/${user}`, uid, uid);
    }
    rig.stores.see('main', null);
    await rig.world.open(dnsOptions);
    await rig.part.load();
    return rig;
  }

  get tools() {
    return { places: this.places, runner: new SpawnRunner(), clock: this.clock };
  }

  get commands() {
    const imports = new ImportDirectory(`${this.root}/imports`);
    return { ...mailCommands(this.part, this.tools), ...mailImportCommands(this.part, imports, this.clock) };
  }

  async close(): Promise<void> {
    await this.remove();
    await this.world.close();
    await rm(this.root, { recursive: true });
  }

  async remove(): Promise<void> {
    await this.part.reconcile(null);
  }

  async restartAgent(): Promise<void> {
    this.part = this.createPart();
    await this.part.load();
    await this.reconcile();
  }

  setDocument(mail: MailSection, served: ServedSite[], singleMail?: SingleMailSection): void {
    this.formerDocument = this.document;
    this.document = documentOf(this.document.revision + 1, { sections: { mail, singleMail, sites: { served } } });
  }

  apply(mail: MailSection, served: ServedSite[]): Promise<ObservedMailServer | undefined> {
    this.setDocument(mail, served);
    return this.reconcile();
  }

  /** Runs the part again with the same document, as the agent does every few seconds. */
  async reconcile(): Promise<ObservedMailServer | undefined> {
    await this.part.reconcile(this.document);
    return this.part.report().mailServer;
  }

  /** The warnings that the operation of the last document gets. */
  listWarnings(): Promise<string[]> {
    return listWarnings(this.part, this.document, this.formerDocument);
  }

  activate(): Promise<void> {
    return this.part.driver.activate(ROLE, TERM);
  }

  deactivate(): Promise<void> {
    return this.part.driver.deactivate(ROLE);
  }

  /** Returns why the holder does not serve mail, or null. */
  serve(): Promise<string | null> {
    return this.part.driver.serve(ROLE, TERM);
  }

  async startSubmitter(
    { address, hostName, sitesPassword, sitesCertificate }: MailSection,
    sites: readonly ServedSite[],
  ): Promise<void> {
    const directory = `${this.root}/submit`;
    const login = { user: SITES_LOGIN, password: sitesPassword };
    const certificateSha256 = sitesCertificate && new X509Certificate(sitesCertificate.certificatePem).fingerprint256;
    const table = renderSubmitterTable(
      { directory, logDirectory: directory, spoolDirectory: `${directory}/spool` },
      {
        host: address,
        port: MAIL_PORTS.submission,
        encryption: 'starttls',
        login,
        sender: '',
        ownHostName: hostName,
        certificateSha256,
      },
      sites.map((site) => ({ ...site, mailsPerHour: 100 })),
    );
    const files = { 'sendmail.pl': SENDMAIL_SCRIPT, 'submitter.pl': MAIL_SUBMITTER_SCRIPT, table };
    for (const [name, text] of Object.entries(files)) await writeFile(`${directory}/${name}`, text);
    this.world.start(this.world.node, '/usr/bin/perl', `${directory}/submitter.pl`, `${directory}/table`);
  }

  /** Sends a message as PHP's `mail()` does. */
  sendAsSite({ uid }: ServedSite, message: string): Promise<void> {
    return asSiteUser(uid)('/usr/bin/perl', [this.places.sendmail, '-t'], { input: Readable.from([message]) });
  }

  private createPart(): MailPart {
    const runner = new SpawnRunner();
    return new MailPart({
      state: `${this.root}/state`,
      places: this.places,
      stores: this.stores,
      effects: this.effects,
      directory: new StateDirectory(`${this.root}/agent`),
      network: openNamespaceNetwork(this.world.node),
      device: () => 'eth0',
      isRoleAddress: () => false,
      host: new SharedSites(runner),
      runner,
      processes: new ProcessesInNamespace(this.world.node),
      // This process is outside the namespace, so it cannot ask the node's resolver.
      resolvers: { findSilence: () => null },
      // No other program runs in the namespace.
      findPortConflict: () => Promise.resolve(null),
      clock: this.clock,
      log: { warn: () => undefined },
      random: () => 0,
      bootId: 'boot',
      onChange: () => undefined,
    });
  }
}
