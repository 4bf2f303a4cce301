import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ProgramRunner } from '../types.js';
import { mustRun } from './runner.js';

const DOWNLOAD_TIMEOUT_MS = 300_000;
const DEBIAN_KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** Debian's archive. apt checks what it downloads against the archive's signatures, and installs nothing. */
export interface Apt {
  /** Returns the output of `apt-cache show`. */
  show(name: string): Promise<string>;
  /** Returns the URL from which the host gets Debian's main archive. */
  findMirror(): Promise<string>;
  /** Returns the paths of the package files. */
  download(names: readonly string[]): Promise<string[]>;
}

/** Empties `folder`, and runs `work` with an apt that downloads into it. */
export async function withApt<T>(runner: ProgramRunner, folder: string, work: (apt: Apt) => Promise<T>): Promise<T> {
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  try {
    return await work(createApt(runner, folder, []));
  } catch {
    // The host's package lists are missing or out of date.
    return withPrivateLists(runner, folder, [], work);
  }
}

/** Like `withApt`, but for a suite that need not be in the host's sources. It comes from the host's Debian mirror. */
export async function withAptSuite<T>(
  runner: ProgramRunner,
  folder: string,
  suite: string,
  work: (apt: Apt) => Promise<T>,
): Promise<T> {
  const mirror = await withApt(runner, folder, (apt) => apt.findMirror());
  const sources = join(folder, 'sources.list');
  await writeFile(sources, `deb [signed-by=${DEBIAN_KEYRING}] ${mirror} ${suite} main\n`);
  const options = ['-o', `Dir::Etc::SourceList=${sources}`, '-o', 'Dir::Etc::SourceParts=-'];
  return withPrivateLists(runner, folder, options, work);
}

/** Fetches package lists into `folder`, and leaves the host's unchanged. */
async function withPrivateLists<T>(
  runner: ProgramRunner,
  folder: string,
  sourceOptions: readonly string[],
  work: (apt: Apt) => Promise<T>,
): Promise<T> {
  const lists = join(folder, 'lists');
  await mkdir(join(lists, 'partial'), { recursive: true });
  const options = [...sourceOptions, '-o', `Dir::State::Lists=${lists}`, '-o', `Dir::Cache=${folder}`];
  try {
    const update = ['apt-get', ...aptOptions(options), '-o', 'APT::Update::Error-Mode=any', 'update'];
    await mustRun(runner, update, { timeoutMs: DOWNLOAD_TIMEOUT_MS, env: proxySettings() });
    return await work(createApt(runner, folder, options));
  } catch (error) {
    await rm(folder, { recursive: true, force: true });
    throw error;
  }
}

function createApt(runner: ProgramRunner, folder: string, options: readonly string[]): Apt {
  return {
    show: (name) => mustRun(runner, ['apt-cache', ...aptOptions(options), 'show', '--no-all-versions', name]),
    async findMirror() {
      const query = ['indextargets', '--format', '$(REPO_URI)', 'Label: Debian'];
      const [mirror = ''] = (await mustRun(runner, ['apt-get', ...aptOptions(options), ...query])).split('\n');
      if (mirror === '') throw new Error("This host's apt sources have no Debian mirror.");
      return mirror;
    },
    async download(names) {
      await mustRun(runner, ['apt-get', ...aptOptions(options), 'download', ...names], {
        cwd: folder,
        env: proxySettings(),
        timeoutMs: DOWNLOAD_TIMEOUT_MS,
      });
      return (await readdir(folder)).filter((entry) => entry.endsWith('.deb')).map((entry) => join(folder, entry));
    },
  };
}

/**
 * Keeps apt running as root. It normally drops its privileges for downloads, and then cannot write to a directory that
 * root owns.
 */
function aptOptions(options: readonly string[]): string[] {
  return ['-q', '-o', 'APT::Sandbox::User=root', ...options];
}

/** The caller's proxy variables, which apt reads from its environment (apt-transport-http(1)). */
function proxySettings(): Record<string, string> {
  const names = ['http_proxy', 'https_proxy', 'no_proxy'];
  return Object.fromEntries(names.flatMap((name) => (process.env[name] ? [[name, process.env[name]]] : [])));
}
