import { once } from 'node:events';
import { createReadStream, readdirSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { basename, join } from 'node:path';
import { LocalPrograms, mustRun, Runner } from '../index.js';
import { type Machine, SWITCH_ADDRESS, visitor } from './machine.js';
import { INSTALL_STATE } from './wishes.js';

/** The first process of a run is still in the host's network, which reaches Debian. */
const online = new Runner(new LocalPrograms(), (argv) => ['nsenter', '--net=/proc/1/ns/net', ...argv]);
const DIRECTORY = join(INSTALL_STATE, 'upgrade-mirror');
const [LISTS, ARCHIVES] = [join(DIRECTORY, 'lists'), join(DIRECTORY, 'archives')];
const SOCKET = '/run/upgrade-mirror.sock';
const PORT = 3142;

interface Upgrade {
  readonly suite: string;
  /** Such as `full-upgrade`. The shell of each machine expands them. */
  readonly aptArguments: string;
}

/** Runs the host's apt on the machine's sources and installed packages, to fetch what its upgrade will ask for. */
async function download(machine: Machine, { suite, aptArguments }: Upgrade): Promise<void> {
  const [sources, status] = [join(DIRECTORY, 'sources.list'), join(DIRECTORY, 'status')];
  const [, mirror = ''] = (await machine.run('cat /etc/apt/sources.list')).split(' ');
  await writeFile(sources, `deb ${mirror} ${suite} main\n`);
  await writeFile(status, await machine.run('cat /var/lib/dpkg/status'));
  const settings = [
    `Dir::Etc::SourceList=${sources}`,
    'Dir::Etc::SourceParts=-',
    `Dir::State=${DIRECTORY}`,
    `Dir::State::Status=${status}`,
    `Dir::Cache=${DIRECTORY}`,
    'APT::Sandbox::User=root',
    'APT::Install-Recommends=true',
    'Acquire::GzipIndexes=false',
    'Acquire::Languages=none',
  ];
  const apt = ['apt-get', '-q', '--yes', ...settings.flatMap((setting) => ['-o', setting])];
  const upgrade = (await machine.run(`echo ${aptArguments}`)).trim().split(' ');
  for (const args of [['update'], ['--download-only', ...upgrade]])
    await mustRun(online, [...apt, ...args], { timeoutMs: 900_000 });
}

/** apt names a list after its URL, and a package like the archive does, except that it adds the epoch. */
function findFile(url: string): string | undefined {
  const path = decodeURIComponent(url).replace('http://', '');
  const [directory, wanted] = path.endsWith('.deb') ? [ARCHIVES, basename(path)] : [LISTS, path.replaceAll('/', '_')];
  const name = readdirSync(directory).find((one) => one.replace(/_\d+%3a/, '_') === wanted);
  return name === undefined ? undefined : join(directory, name);
}

/** Downloads what these machines need for an upgrade, and serves it to them as their apt proxy. */
export async function serveUpgrade(machines: readonly Machine[], upgrade: Upgrade): Promise<void> {
  for (const directory of [LISTS, ARCHIVES]) await mkdir(join(directory, 'partial'), { recursive: true });
  for (const machine of machines) {
    await download(machine, upgrade);
    const stdin = `Acquire::http::Proxy "http://${SWITCH_ADDRESS}:${PORT}"; Acquire::Languages "none";\n`;
    await machine.run('cat >/etc/apt/apt.conf.d/90mirror', { stdin });
  }
  const server = createServer(({ url = '' }, response) => {
    const file = findFile(url);
    if (file === undefined) response.writeHead(404).end();
    else createReadStream(file).pipe(response);
  });
  await once(server.listen(SOCKET), 'listening');
  await visitor.spawn(['socat', `TCP-LISTEN:${PORT},fork,reuseaddr`, `UNIX:${SOCKET}`], {});
}
