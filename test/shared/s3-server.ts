import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { delimiter, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { processEnvironment } from '#libs/config';
import { SupervisedProcess } from '#libs/host';
import { freePort } from '#libs/testing';

const INSTALLED = resolve('.state/seaweedfs');

export const S3_LOGIN = { accessKeyId: 'BACKUPS', secretAccessKey: 'secret/of+the/backups' };
export const S3_READER_LOGIN = { accessKeyId: 'READER', secretAccessKey: 'secret-of-the-reader' };

export interface S3Options {
  /** Holds the data and the log. */
  readonly directory: string;
  readonly address?: string;
  readonly port?: number;
  /** A command that starts the server, such as `ip netns exec NAME`. */
  readonly prefix?: readonly string[];
}

export interface S3Server {
  /** For example `http://127.0.0.1:8333`. restic creates the bucket itself. */
  readonly url: string;
  stop(): Promise<void>;
}

/** Debian has no S3 server, so SeaweedFS comes from conda-forge unless `weed` is in the PATH. */
export async function findOrInstallWeed(): Promise<string> {
  const directories = [...(processEnvironment()['PATH'] ?? '').split(delimiter), join(INSTALLED, 'bin')];
  const found = directories.map((directory) => join(directory, 'weed')).find((file) => existsSync(file));
  if (found !== undefined) return found;
  const args = ['create', '--quiet', '-y', '-p', INSTALLED, '-c', 'conda-forge', 'seaweedfs'];
  await promisify(execFile)('micromamba', args).catch((cause: unknown) => {
    throw new Error('SeaweedFS could not be installed. Install micromamba, or put "weed" into the PATH.', { cause });
  });
  return join(INSTALLED, 'bin/weed');
}

const identityOf = ({ accessKeyId, secretAccessKey }: typeof S3_LOGIN, actions: string[]): object => ({
  name: accessKeyId,
  credentials: [{ accessKey: accessKeyId, secretKey: secretAccessKey }],
  actions,
});

/** Starts SeaweedFS. Only its S3 service listens on `address`. */
export async function startS3Server(options: S3Options): Promise<S3Server> {
  const { directory, address = '127.0.0.1', port = await freePort(), prefix = [] } = options;
  const [config, logFile] = [join(directory, 's3.json'), join(directory, 'weed.log')];
  const identities = [
    identityOf(S3_LOGIN, ['Admin', 'Read', 'Write', 'List']),
    identityOf(S3_READER_LOGIN, ['Read', 'List']),
  ];
  await mkdir(directory, { recursive: true });
  await writeFile(config, JSON.stringify({ identities }));
  await writeFile(logFile, '');
  const flags = [`-dir=${directory}`, '-ip=127.0.0.1', '-ip.bind=127.0.0.1', '-master.telemetry=false'];
  flags.push('-master.raftHashicorp', '-master.volumeSizeLimitMB=1024', '-volume.max=100', '-volume.preStopSeconds=0');
  flags.push('-s3', `-s3.config=${config}`, `-s3.ip.bind=${address}`, `-s3.port=${port}`, '-s3.port.iceberg=0');
  for (const name of ['master', 'volume', 'filer']) flags.push(`-${name}.port=${await freePort()}`);
  for (const name of ['master', 'volume', 'filer', 's3']) flags.push(`-${name}.port.grpc=${await freePort()}`);
  const [program = '', ...args] = [...prefix, await findOrInstallWeed(), '-logtostderr', 'server', ...flags];
  const server = new SupervisedProcess({
    name: 'SeaweedFS',
    command: { program, args },
    logFile,
    deathSignal: 'KILL',
    stopSignal: 'SIGTERM',
    stopTimeoutMs: 5000,
    startTimeoutMs: 120_000,
    // The log is read because the port may be in another network namespace.
    isReady: async () => /Start Seaweed S3 API Server/.test(await readFile(logFile, 'utf8')),
  });
  await server.start();
  return { url: `http://${address}:${port}`, stop: () => server.stop() };
}
