import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';
import { REPOSITORY_PATH } from '#libs/contracts';
import type { CommandRunner } from '../command/command-runner.js';
import type { PackageSource } from './system-port.js';

const TIMEOUT_MS = 900_000;

/**
 * These settings replace all of /etc/apt and apt's state. The host's proxies, pins, hooks and other sources therefore
 * have no say, and the host's own `apt update` never learns of the manager or trusts its key.
 */
const renderSettings = (directory: string): string => `Dir::Etc "${directory}/etc";
Dir::State "${directory}/state";
Dir::State::status "/dev/null";
Dir::Cache "${directory}/cache";
APT::Sandbox::User "root";
Acquire::Languages "none";
Acquire::Retries "0";
Acquire::https::Proxy "DIRECT";
Acquire::https::Timeout "15";
Acquire::https::CaInfo "${directory}/ca.pem";
// The certificate does not name every address that leads to a manager. The signature proves where the packages are from.
Acquire::https::Verify-Host "false";
`;

/** The date of the repository is not checked, because the node's clock may be behind the manager's. */
const renderSource = (directory: string, { address, port, repositoryId }: PackageSource): string => `Types: deb
URIs: https://${isIPv6(address) ? `[${address}]` : address}:${port}${REPOSITORY_PATH}
Suites: ${repositoryId}/
Signed-By: ${directory}/key.asc
Check-Date: no
`;

/**
 * Downloads packages from a manager's repository into `directory`, which is emptied first, and returns their paths.
 * apt checks the signature of the repository and the checksum of each package. `wanted` has arguments of apt.
 */
export async function downloadPackages(
  commands: CommandRunner,
  directory: string,
  source: PackageSource,
  wanted: readonly string[],
): Promise<string[]> {
  await rm(directory, { recursive: true, force: true });
  for (const path of ['etc/apt.conf.d', 'etc/preferences.d', 'etc/sources.list.d', 'state/lists', 'cache'])
    await mkdir(join(directory, path), { recursive: true, mode: 0o755 });
  const files = {
    'apt.conf': renderSettings(directory),
    'etc/sources.list.d/manager.sources': renderSource(directory, source),
    'key.asc': source.publicKey,
    'ca.pem': source.caPem,
  };
  for (const [path, text] of Object.entries(files)) await writeFile(join(directory, path), text, { mode: 0o644 });
  // Only APT_CONFIG is read before /etc/apt, and `download` writes to the working directory.
  const apt = [`--chdir=${directory}`, `APT_CONFIG=${directory}/apt.conf`, 'apt-get', '--quiet'];
  await commands.run({ program: 'env', args: [...apt, 'update', '--error-on=any'], timeoutMs: TIMEOUT_MS });
  await commands.run({ program: 'env', args: [...apt, 'download', ...wanted], timeoutMs: TIMEOUT_MS });
  return (await readdir(directory)).flatMap((name) => (name.endsWith('.deb') ? join(directory, name) : [])).toSorted();
}
