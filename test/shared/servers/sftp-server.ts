import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { SupervisedProcess } from '#libs/host';
import { freePort } from '#libs/testing';
import { createEd25519Key } from '#libs/uploads';

export interface SftpServer {
  readonly port: number;
  stop(): Promise<void>;
}

/** Starts OpenSSH's server on the loopback address. It accepts only `publicKey`, and keeps its files in `directory`. */
export async function startSftpServer(
  directory: string,
  publicKey: string,
  settings: readonly string[] = [],
): Promise<SftpServer> {
  const [hostKey, authorizedKeys, config] = [
    join(directory, 'host'),
    join(directory, 'authorized'),
    join(directory, 'sshd.conf'),
  ];
  const logFile = join(directory, 'sshd.log');
  const port = await freePort();
  // The first value of a setting counts.
  const lines = [
    ...settings,
    `Port ${port}`,
    'ListenAddress 127.0.0.1',
    `HostKey ${hostKey}`,
    'PidFile none',
    'UsePAM no',
    `AuthorizedKeysFile ${authorizedKeys}`,
    'StrictModes no',
    'Subsystem sftp internal-sftp',
    'PasswordAuthentication no',
    'PermitRootLogin prohibit-password',
  ];
  await mkdir('/run/sshd', { recursive: true });
  await writeFile(hostKey, (await createEd25519Key()).privateKey, { mode: 0o600 });
  await writeFile(authorizedKeys, publicKey);
  await writeFile(config, `${lines.join('\n')}\n`);
  const server = new SupervisedProcess({
    name: 'sshd',
    command: { program: '/usr/sbin/sshd', args: ['-D', '-e', '-f', config] },
    logFile,
    deathSignal: 'KILL',
    stopSignal: 'SIGTERM',
    stopTimeoutMs: 5000,
    startTimeoutMs: 10_000,
    isReady: async () => (await readFile(logFile, 'utf8')).includes('Server listening'),
  });
  await server.start();
  return { port, stop: () => server.stop() };
}
