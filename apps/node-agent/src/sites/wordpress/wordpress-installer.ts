import { readlink } from 'node:fs/promises';
import { type ServedSite, type WordpressInstallation } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { embedFile, type CommandLine, type CommandRunner, type SitePort, wrapCommand } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { CommandInterrupted } from '../../shared/command-errors.js';
import type { ImportDirectory } from '../../shared/import-directory.js';
import { importSite, settleImport } from '../../site-imports/files/import-site.js';
import { tokenOf } from '../../site-imports/files/page-switch.js';
import { explaining } from '../../site-imports/files/site-imports.js';
import { describeMissingProgram, findPhpProgram } from '../php/php-versions.js';

export interface WordpressInstallerOptions {
  readonly imports: ImportDirectory;
  readonly sites: () => readonly ServedSite[];
  readonly port: Pick<SitePort, 'programs' | 'makeFolderAs'>;
  readonly commands: CommandRunner;
  readonly inSandbox: (user: string, command: CommandLine) => CommandLine;
  readonly www: string;
  readonly clock: Clock;
}

/** `php -r` accepts no opening tag. */
const INSTALL_SCRIPT = embedFile(import.meta.url, './install-wordpress.php').replace('<?php', '');
const DROP_SCRIPT = embedFile(import.meta.url, './drop-tables.php').replace('<?php', '');
/** How long to wait for a site that was created a moment ago, and then for its database. */
const PATIENCE_SECONDS = 60;
/** After a power cut, the store and the database server first recover. */
const RECOVERY_SECONDS = 300;
const POLL_MS = 250;
const INSTALL_MS = 600_000;

const describeInput = (order: WordpressInstallation, commandId: string): object => ({
  ...order,
  tableComment: `Installation ${tokenOf(commandId)}`,
});

/**
 * Installs WordPress into a site. The files are published only after the installation, because any visitor could use
 * the installer of WordPress to take the site over.
 */
export class WordpressInstaller {
  constructor(private readonly options: WordpressInstallerOptions) {}

  install(
    order: WordpressInstallation,
    commandId: string,
    onProgress: (percent: number, line: string) => void,
  ): Promise<object> {
    const { imports, www, clock } = this.options;
    return explaining(async () => {
      const source = await imports.pathOf(order.source);
      const site = await this.waitForSite(order.site, PATIENCE_SECONDS);
      onProgress(10, `Unpacking ${order.source}`);
      const input = describeInput(order, commandId);
      const prepare = (directory: string): Promise<void> => {
        onProgress(60, 'Creating the tables and the admin user');
        return this.createTables(site, { ...input, directory, patienceSeconds: PATIENCE_SECONDS });
      };
      const { former } = await importSite({ site, source, www, now: clock.now(), commandId, prepare }).catch(
        async (error: unknown) => {
          await this.dropTables(site, { ...input, patienceSeconds: 0 });
          throw error;
        },
      );
      onProgress(100, `Log in at ${order.url}/wp-admin/. The previous pages are in ${former}.`);
      return { url: order.url };
    });
  }

  /** Says what has become of an installation during which the agent was stopped, and removes an unfinished one. */
  async settle(order: WordpressInstallation, commandId: string): Promise<object> {
    const { www, clock } = this.options;
    const site = await this.waitForSite(order.site, RECOVERY_SECONDS).catch(() => {
      const outcome = 'If the site still shows its previous pages, install WordPress again, into an empty database.';
      throw new CommandInterrupted('installation', outcome);
    });
    if ((await settleImport({ site, www, now: clock.now() }, commandId)) !== null) return { url: order.url };
    const input = { ...describeInput(order, commandId), patienceSeconds: RECOVERY_SECONDS };
    const next = (await this.dropTables(site, input))
      ? 'Install it again.'
      : `Delete the tables wp_… from the database ${order.database} if it has any, and install it again.`;
    throw new CommandInterrupted(
      'installation',
      `WordPress was not installed, and the site has its previous pages. ${next}`,
    );
  }

  private async waitForSite(user: string, seconds: number): Promise<ServedSite> {
    const { sites, port, commands, inSandbox, www, clock } = this.options;
    const untilMs = clock.monotonicMs() + seconds * 1000;
    for (;;) {
      try {
        const site = sites().find((one) => one.user === user && one.state === 'active');
        if (site?.databaseServiceId === undefined) throw new Error('it is not active, or has no database');
        // The first call fails until the site is linked, and the second until its directory exists on the store.
        await readlink(`${www}/${user}`);
        await port.makeFolderAs(site.uid, `${www}/${user}/tmp`);
        await commands.run(inSandbox(user, { program: 'true', args: [] }));
        return site;
      } catch (error) {
        if (clock.monotonicMs() > untilMs)
          throw new DomainError('conflict', `The site ${user} is not ready on this node: ${messageOf(error)}`);
      }
      await clock.sleep(POLL_MS);
    }
  }

  private async runScript(
    site: ServedSite,
    script: string,
    input: object,
  ): Promise<{ readonly stdout: string; readonly stderr: string }> {
    const { port, commands, inSandbox } = this.options;
    const programs = await port.programs();
    // Debian's PHP-FPM depends on the command line program of the same version.
    const program = findPhpProgram(programs, site)?.replace('/sbin/php-fpm', '/bin/php');
    if (program === undefined)
      throw new DomainError('conflict', describeMissingProgram(programs, site) ?? 'PHP is off.');
    // The scripts are about to move, so their compiled form would never be used.
    const php = { program, args: ['-d', 'opcache.enable_cli=0', '-r', script] };
    return commands.run({
      ...wrapCommand(inSandbox(site.user, php), { deathSignal: 'KILL' }),
      stdin: JSON.stringify(input),
      timeoutMs: INSTALL_MS,
      expectedExitCodes: [0, 1, 255],
    });
  }

  /** Returns false if tables of the installation may be left. */
  private async dropTables(site: ServedSite, input: object): Promise<boolean> {
    const printed = await this.runScript(site, DROP_SCRIPT, input).catch(() => null);
    return printed?.stdout === 'dropped';
  }

  private async createTables(site: ServedSite, input: object): Promise<void> {
    const { stdout, stderr } = await this.runScript(site, INSTALL_SCRIPT, input);
    if (stdout.endsWith('installed')) return;
    const reason = `${stderr.slice(-400)} ${stdout
      .replaceAll(/<[^<>]*>/g, '')
      .trim()
      .slice(-400)}`.trim();
    throw new DomainError('conflict', `WordPress was not installed, and the site keeps its pages. ${reason}`);
  }
}
