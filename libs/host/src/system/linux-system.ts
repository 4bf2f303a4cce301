import { rm } from 'node:fs/promises';
import { type InstalledPackage, PACKAGE_NAMES } from '#libs/contracts';
import type { CommandRunner } from '../command/command-runner.js';
import type { FilePort } from '../files/file-port.js';
import { awaitAptLock } from './apt-locks.js';
import { downloadPackages } from './download-packages.js';
import { readDpkgStamp } from './dpkg-stamp.js';
import { readRelations } from './package-relations.js';
import { simulateInstall } from './simulate-install.js';
import {
  INSTALL_LOG,
  UPGRADE_LOG,
  type PackageFiles,
  type PackageSource,
  type PackageUpgrade,
  type SystemPort,
} from './system-port.js';

const AGENT = 'directorate-agent';
/** Its version is that of Node.js, so it cannot be pinned to a release of Directorate. */
const RUNTIME = 'directorate-runtime';
const DOWNLOADS = '/var/cache/directorate-upgrade';
/** Hides the host's sources from apt, so that not even a malformed one matters. apt's caches are left as they are. */
const WITHOUT_SOURCES = [
  '--option=Dir::Etc::SourceList=/dev/null',
  '--option=Dir::Etc::SourceParts=/dev/null',
  '--option=Dir::Cache::pkgcache=',
  '--option=Dir::Cache::srcpkgcache=',
  // apt refuses a default release that none of its sources has.
  '--option=APT::Default-Release=',
];

const UNIT = 'directorate-upgrade.service';
const DESCRIPTION = 'Directorate upgrade ';
const SYSTEMD_TIMEOUT_MS = 60_000;
const UPDATE_TIMEOUT_MS = 180_000;

const INSTALL_TIMEOUT_MS = 1_800_000;
const APT_ENVIRONMENT = [
  '--setenv=LC_ALL=C',
  '--setenv=DEBIAN_FRONTEND=noninteractive',
  // needrestart would restart other services, such as PostgreSQL, for which the node was not prepared.
  '--setenv=NEEDRESTART_SUSPEND=1',
];
/** By default, Roundcube's package creates a database in a local MariaDB, and adds itself to Apache and lighttpd. */
const ROUNDCUBE_ANSWERS = `roundcube-core roundcube/dbconfig-install boolean false
roundcube-core roundcube/reconfigure-webserver multiselect
`;
const UNATTENDED_INSTALL = [
  '--yes',
  '--quiet',
  '--no-remove',
  // unattended-upgrades may hold the lock for minutes.
  '--option=DPkg::Lock::Timeout=300',
  '--option=Dpkg::Use-Pty=0',
  // Nobody could answer dpkg's question about an edited configuration file, so the admin's version is kept.
  '--option=Dpkg::Options::=--force-confdef',
  '--option=Dpkg::Options::=--force-confold',
];
/** Makes a unit complete any interrupted installation before it starts apt, which would otherwise refuse to work. */
const COMPLETE_INTERRUPTED = '--property=ExecStartPre=-dpkg --configure --pending --force-confdef --force-confold';
/** dpkg alone cannot complete an installation that was interrupted before all its packages were unpacked. */
const FIX_BROKEN = `--property=ExecStartPre=-apt-get install --fix-broken --no-install-recommends ${UNATTENDED_INSTALL.join(' ')}`;

/** Reboots through systemd, and upgrades with apt in a transient unit. */
export class LinuxSystem implements SystemPort {
  private installed: { readonly stamp: string | null; readonly packages: readonly InstalledPackage[] } | undefined;

  constructor(
    private readonly commands: CommandRunner,
    private readonly files: FilePort,
  ) {}

  /**
   * It is not enough that the host has systemd. An agent that was started in another way would not return after a
   * reboot, and the agents of the demo share the host of whoever tries it.
   */
  async abilities(): Promise<readonly ('reboot' | 'upgrade')[]> {
    const groups = (await this.files.read('/proc/self/cgroup')) ?? '';
    if (!/\/directorate-agent\.service(\/|$)/m.test(groups)) return [];
    const isPackaged = (await this.files.read(`/var/lib/dpkg/info/${AGENT}.list`)) !== null;
    return isPackaged ? ['reboot', 'upgrade'] : ['reboot'];
  }

  async reboot(): Promise<void> {
    await this.systemctl(['reboot']);
  }

  async updatePackageLists(): Promise<void> {
    await awaitAptLock(this.commands, 'lists');
    // Without --error-on, apt only warns about an unreachable source, and the upgrade would find nothing newer.
    const args = ['update', '--quiet', '--error-on=any'];
    await this.commands.run({ program: 'apt-get', args, timeoutMs: UPDATE_TIMEOUT_MS });
  }

  async downloadUpgrade(source: PackageSource, version: string | null): Promise<PackageFiles> {
    const paths = await downloadPackages(this.commands, DOWNLOADS, source, await this.listWanted(version));
    const { error, conflicts } = await simulateInstall(this.commands, [...WITHOUT_SOURCES, ...paths]);
    return { paths, needsSources: error !== null || conflicts.length > 0 };
  }

  async removeDownloads(): Promise<void> {
    await rm(DOWNLOADS, { recursive: true, force: true });
  }

  async startUpgrade(attemptId: string, version: string | null, files?: PackageFiles): Promise<void> {
    // If one of the host's sources has the version of a file, apt installs that source's package in place of the file.
    const wanted = files ? [...WITHOUT_SOURCES, ...files.paths] : await this.listWanted(version);
    const needsPreparation = files?.needsSources ?? (await simulateInstall(this.commands, wanted)).error !== null;
    const preparations = needsPreparation ? await this.planPreparations(files?.paths ?? []) : [];
    await awaitAptLock(this.commands, 'archives');
    // The unit of the previous upgrade stays loaded to keep its result, and occupies the name until it is released.
    const previous = await this.readUpgrade();
    if (previous?.state === 'succeeded') await this.systemctl(['stop', UNIT]);
    if (previous?.state === 'failed') await this.systemctl(['reset-failed', UNIT]);
    const unit = [
      `--unit=${UNIT}`,
      `--description=${DESCRIPTION}${attemptId}`,
      // systemd would end dpkg after 90 seconds, but a oneshot unit has no time limit. systemd-run must not wait for it.
      '--service-type=oneshot',
      '--no-block',
      '--remain-after-exit',
      // With `truncate:`, each command of the unit would empty the log.
      `--property=StandardOutput=append:${UPGRADE_LOG}`,
      `--property=ExecStartPre=truncate --size=0 ${UPGRADE_LOG}`,
      ...APT_ENVIRONMENT,
      COMPLETE_INTERRUPTED,
      ...preparations,
    ];
    const args = [...unit, '--', 'apt-get', 'install', '--only-upgrade', ...UNATTENDED_INSTALL, ...wanted];
    await this.commands.run({ program: 'systemd-run', args, timeoutMs: SYSTEMD_TIMEOUT_MS });
  }

  async installPackages(
    packages: readonly string[],
    unwantedUnits: readonly string[],
  ): ReturnType<SystemPort['installPackages']> {
    if (packages.includes('roundcube-core'))
      await this.commands.run({
        program: 'debconf-set-selections',
        args: [],
        stdin: ROUNDCUBE_ANSWERS,
        timeoutMs: UPDATE_TIMEOUT_MS,
      });
    await awaitAptLock(this.commands, 'archives');
    const maskings = await Promise.all(unwantedUnits.map((name) => this.planMasking(name)));
    const unit = [
      '--unit=directorate-install.service',
      // systemd-run waits for the end of such a unit. Its option --wait needs D-Bus, which a minimal Debian lacks.
      '--service-type=oneshot',
      '--collect',
      '--quiet',
      `--property=StandardOutput=append:${INSTALL_LOG}`,
      ...APT_ENVIRONMENT,
      ...maskings.flat(),
      COMPLETE_INTERRUPTED,
      FIX_BROKEN,
    ];
    const { exitCode, stderr } = await this.commands.run({
      program: 'systemd-run',
      args: [...unit, '--', 'apt-get', 'install', '--no-install-recommends', ...UNATTENDED_INSTALL, ...packages],
      timeoutMs: INSTALL_TIMEOUT_MS,
      // systemd-run ends with 1 if apt fails, or if another installation is running.
      expectedExitCodes: [0, 1],
    });
    return { hasSucceeded: exitCode === 0, output: stderr || ((await this.files.read(INSTALL_LOG)) ?? '') };
  }

  async readUpgrade(): Promise<PackageUpgrade | null> {
    const lines = (await this.systemctl(['show', '--property=Description,SubState', UNIT])).split('\n');
    const valueAfter = (prefix: string): string | undefined =>
      lines.find((line) => line.startsWith(prefix))?.slice(prefix.length);
    const attemptId = valueAfter(`Description=${DESCRIPTION}`);
    const subState = valueAfter('SubState=');
    if (attemptId === undefined) return null;
    if (subState === 'exited') return { attemptId, state: 'succeeded' };
    return { attemptId, state: subState === 'failed' ? 'failed' : 'running' };
  }

  async readUpgradeOutput(): Promise<string> {
    return (await this.files.read(UPGRADE_LOG)) ?? '';
  }

  async readAgentPackageVersion(): Promise<string | null> {
    return (await this.listInstalledPackages()).find(({ name }) => name === AGENT)?.version ?? null;
  }

  /** Every report has this list, so dpkg is asked only if its database has changed. */
  async listInstalledPackages(): Promise<readonly InstalledPackage[]> {
    const stamp = readDpkgStamp();
    if (this.installed?.stamp !== stamp) this.installed = { stamp, packages: await this.queryInstalledPackages() };
    return this.installed.packages;
  }

  private async listWanted(version: string | null): Promise<string[]> {
    const installed = await this.listInstalledPackages();
    return installed.map(({ name }) => (version === null || name === RUNTIME ? name : `${name}=${version}`));
  }

  /** Returns the options of systemd-run that repair broken dependencies, and install those of the package files. */
  private async planPreparations(paths: readonly string[]): Promise<string[]> {
    const relations = await readRelations(this.commands, paths);
    const satisfy = ['apt-get', 'satisfy', '--no-install-recommends', ...UNATTENDED_INSTALL, ...relations];
    return relations.length === 0 ? [FIX_BROKEN] : [FIX_BROKEN, `--property=ExecStartPre=${satisfy.join(' ')}`];
  }

  /**
   * Returns the options of systemd-run that mask a unit during an installation. The mask is permanent, so that a power
   * cut does not let the unit start. A marker file distinguishes such a leftover from an admin's mask, which must stay.
   */
  private async planMasking(name: string): Promise<string[]> {
    const marker = `/etc/systemd/system/.${name}.masked-by-directorate`;
    const { stdout } = await this.commands.run({
      program: 'systemctl',
      args: ['is-enabled', name],
      timeoutMs: SYSTEMD_TIMEOUT_MS,
      // An unknown unit gives 1 or 4, depending on the version of systemd.
      expectedExitCodes: [0, 1, 4],
    });
    // This has no effect on a masked unit, but a package may lift the mask that its earlier removal has left.
    const disable = `--property=ExecStopPost=-systemctl disable --quiet ${name}`;
    if (stdout.trim() === 'masked' && (await this.files.read(marker)) === null) return [disable];
    return [
      `--property=ExecStartPre=touch ${marker}`,
      `--property=ExecStartPre=-systemctl mask --quiet ${name}`,
      `--property=ExecStopPost=systemctl unmask --quiet ${name}`,
      disable,
      `--property=ExecStopPost=rm -f ${marker}`,
    ];
  }

  /** A package that a failed upgrade has left unconfigured counts as installed, so that the next upgrade repairs it. */
  private async queryInstalledPackages(): Promise<InstalledPackage[]> {
    const format = '${Package} ${db:Status-Status} ${Version} ${Architecture} ${db:Status-Want}\\n';
    const { stdout } = await this.commands.run({
      program: 'dpkg-query',
      args: ['--show', `--showformat=${format}`, ...PACKAGE_NAMES],
      // The status is 1 if dpkg has never seen one of the packages.
      expectedExitCodes: [0, 1],
    });
    return stdout.split('\n').flatMap((line) => {
      const [name = '', status = '', version = '', architecture = '', selection] = line.split(' ');
      return name === '' || status === 'not-installed' || status === 'config-files'
        ? []
        : { name, version, architecture, ...(selection === 'hold' && { isHeld: true }) };
    });
  }

  private async systemctl(args: readonly string[]): Promise<string> {
    return (await this.commands.run({ program: 'systemctl', args, timeoutMs: SYSTEMD_TIMEOUT_MS })).stdout;
  }
}
