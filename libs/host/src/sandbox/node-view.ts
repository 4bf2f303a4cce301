import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync, renameSync } from 'node:fs';
import { chmodSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { SITE_FILES } from './sandbox-description.js';

/** Programs replace these files by renaming, which a bind mount would not follow, so sandboxes get copies. */
const COPIED_FILES = `bash.bashrc bindresvport.blacklist debian_version gai.conf gitconfig host.conf hostname hosts
  inputrc ld.so.cache locale.alias localtime magic magic.mime mailname mime.types msmtprc nanorc networks npmrc
  nsswitch.conf odbc.ini odbcinst.ini os-release papersize profile protocols resolv.conf services shells timezone
  wgetrc ldap/ldap.conf ssh/ssh_config ssh/ssh_known_hosts ssl/openssl.cnf`.split(/\s+/);
const BOUND_DIRECTORIES =
  /^(ImageMagick-\d+|chromium(\.d)?|fonts|freetds|ghostscript|gnutls|groff|java-.*|libreoffice|perl|php|profile\.d|python3[.\d]*|ssmtp|terminfo|texmf|vim|xml)$/;
const BOUND_PATHS = [
  '/opt',
  '/sys/devices/system/cpu',
  '/var/cache/fontconfig',
  '/var/lib/ghostscript',
  '/var/lib/texmf',
];
/** On Debian, these are links into `/usr`. */
const TOP_DIRECTORIES = ['/bin', '/sbin', '/lib', '/lib32', '/lib64'];
/** Where a sandbox has the node's `/usr/sbin`. Its own consists of links, because it needs another `sendmail`. */
export const NODE_SBIN = '/run/node-sbin';
const TEMPORARY_BYTES = String(256 * 1024 * 1024);

type Option = readonly string[];

/** The options of bwrap(1) without which no program runs. */
export const listBasicMounts = (): Option[] => [
  ['--ro-bind', '/usr', '/usr'],
  ...TOP_DIRECTORIES.filter((path) => existsSync(path)).map((path) =>
    lstatSync(path).isSymbolicLink() ? ['--symlink', readlinkSync(path), path] : ['--ro-bind', path, path],
  ),
  ['--proc', '/proc'],
  ['--dev', '/dev'],
  ...['/tmp', '/var/tmp', '/dev/shm'].map((path) => ['--perms', '01777', '--size', TEMPORARY_BYTES, '--tmpfs', path]),
];

/** What all sandboxes see of the node. It keeps their `/etc` and `/usr/sbin` below `directory`. */
export class NodeView {
  /** What each copy was made from, by its path. */
  private readonly copied = new Map<string, string>();

  constructor(
    private readonly directory: string,
    private readonly etc = '/etc',
  ) {}

  /** Brings the copies up to date, also for running sandboxes, and returns the options of bwrap(1). */
  refresh(): Option[] {
    const [etc, sbin] = [join(this.directory, 'etc'), join(this.directory, 'sbin')];
    if (!existsSync(etc)) this.copied.clear();
    const bound = [...readdirSync(this.etc).filter((name) => BOUND_DIRECTORIES.test(name)), 'ssl/certs'].sort();
    for (const name of ['', 'alternatives', 'ldap', 'ssh', 'ssl', ...bound]) makeDirectory(join(etc, name));
    makeDirectory(sbin);
    for (const name of COPIED_FILES) this.whenChanged(join(this.etc, name), join(etc, name), copyPublicFile);
    for (const name of ['passwd', 'group']) setLink(join(etc, name), `${SITE_FILES}/${name}`);
    setLink(join(etc, 'mtab'), '../proc/self/mounts');
    this.whenChanged(join(this.etc, 'alternatives'), join(etc, 'alternatives'), (from, to) =>
      mirrorAsLinks(from, to, 'php'),
    );
    this.whenChanged('/usr/sbin', sbin, (from, to) => mirrorAsLinks(from, to, 'sendmail'));
    return [
      ...listBasicMounts(),
      ['--symlink', '../run', '/var/run'],
      ['--ro-bind', '/usr/sbin', NODE_SBIN],
      ['--ro-bind', sbin, '/usr/sbin'],
      ['--ro-bind', etc, '/etc'],
      ...bound.map((name) => ['--ro-bind-try', join(this.etc, name), `/etc/${name}`]),
      ...BOUND_PATHS.map((path) => ['--ro-bind-try', path, path]),
    ];
  }

  private whenChanged(from: string, to: string, copy: (from: string, to: string) => void): void {
    const found = statSync(from, { throwIfNoEntry: false });
    const version = `${found?.ino} ${found?.ctimeMs} ${found?.size}`;
    if (this.copied.get(to) === version) return;
    copy(from, to);
    this.copied.set(to, version);
  }
}

function makeDirectory(path: string): void {
  if (existsSync(path)) return;
  mkdirSync(path, { recursive: true });
  chmodSync(path, 0o755);
}

/** Follows links, such as a `resolv.conf` that leads into `/run`. A link into `/usr` stays, because it names the time zone. */
function copyPublicFile(from: string, to: string): void {
  const found = statSync(from, { throwIfNoEntry: false });
  const target = readTarget(from);
  if (found?.isFile() !== true || (found.mode & 0o004) === 0) rmSync(to, { force: true });
  else if (target !== null && /^(\.\.)?\/usr\//.test(target)) setLink(to, target);
  else
    replace(to, (beside) => {
      writeFileSync(beside, readFileSync(from));
      chmodSync(beside, 0o644);
    });
}

/** Gives `to` a link for each entry of `from`. The entry `own` leads to the site's own file of that name. */
function mirrorAsLinks(from: string, to: string, own: string): void {
  const names = existsSync(from) ? readdirSync(from) : [];
  const targets = new Map(names.map((name) => [name, readTarget(join(from, name)) ?? `${NODE_SBIN}/${name}`]));
  targets.set(own, `${SITE_FILES}/${own}`);
  for (const [name, target] of targets) setLink(join(to, name), target);
  for (const name of readdirSync(to)) if (!targets.has(name)) rmSync(join(to, name));
}

function setLink(path: string, target: string): void {
  if (readTarget(path) !== target) replace(path, (beside) => symlinkSync(target, beside));
}

function replace(path: string, create: (beside: string) => void): void {
  const beside = join(dirname(path), '.new');
  rmSync(beside, { force: true });
  create(beside);
  renameSync(beside, path);
}

const readTarget = (path: string): string | null =>
  lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true ? readlinkSync(path) : null;
