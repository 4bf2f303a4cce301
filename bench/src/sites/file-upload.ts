import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { eventually, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import { APP_SERVERS, HostingCluster } from '../../../test/scenarios/sites/hosting-cluster.js';
import { MANAGER } from '../../../test/scenarios/support/machines.js';
import { SftpClient } from '../../../test/shared/clients/sftp-client.js';
import { againstBar, alternate, type Bench, type Comparison } from '../bench.js';

/** Writing this to `clear_refs` resets the highest resident size of a process. */
const RESET_PEAK = '5';

/** Returns a function that runs SFTP commands. It bypasses the director, whose emulated kernel would slow SFTP down. */
async function connectBySftp(cluster: HostingCluster): Promise<(commands: string) => Promise<string>> {
  const sftp = await SftpClient.create(cluster.client, join(cluster.directory, 'key'));
  const body = { site: 'big', name: 'owner', spec: { publicKeys: [sftp.publicKey] } };
  const account = await cluster.create<Schemas['UploadAccountView']>('/upload-accounts', body);
  const direct = { ...account, status: { ...account.status, address: APP_SERVERS[0].ipv4 } };
  await eventually('a login by SFTP', PATIENCE_MS, () => sftp.run(direct, 'ls /big').then(() => true));
  return (commands) => sftp.run(direct, commands);
}

async function measureGrowthMb(pid: string, work: () => Promise<unknown>): Promise<number> {
  const readPeakMb = async (): Promise<number> =>
    Number(/VmHWM:\s+(\d+)/.exec(await readFile(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;
  await writeFile(`/proc/${pid}/clear_refs`, RESET_PEAK);
  const beforeMb = await readPeakMb();
  await work();
  return (await readPeakMb()) - beforeMb;
}

async function measure(cluster: HostingCluster): Promise<Comparison[]> {
  const { client, directory, nodes } = cluster;
  const [source, stored] = [join(directory, 'source'), join(directory, 'store/big/file')];
  const run = (...argv: string[]): Promise<string> => mustRun(client, argv, { timeoutMs: PATIENCE_MS });
  await cluster.create('/sites', { name: 'big', spec: { domains: ['big.example'], automaticHttps: 'disabled' } });
  const sftp = await connectBySftp(cluster);
  await run('dd', 'if=/dev/urandom', `of=${source}`, 'bs=1M', 'count=1024', 'conv=fsync');
  const time = async (upload: () => Promise<unknown>): Promise<number> => {
    const beganMs = performance.now();
    await upload();
    const ms = performance.now() - beganMs;
    await run('cmp', source, stored);
    await rm(stored);
    return ms;
  };
  const pid = (
    await nodes.run(MANAGER, 'sh', '-c', 'pgrep --ns $$ --nslist net --newest --full "[m]ain.js serve"')
  ).trim();
  const growthsMb: number[] = [];
  const upload = (): Promise<string> => cluster.cli('files', 'upload', 'big', source, 'file');
  const times = await alternate(
    () => time(async () => growthsMb.push(await measureGrowthMb(pid, upload))),
    () => time(() => sftp(`put ${source} /big/file`)),
  );
  const memory = { name: 'file-upload-memory', unit: 'MB', ours: [Math.max(...growthsMb)] } as const;
  return [
    { name: 'file-upload', ...times, peerName: "OpenSSH's sftp, straight to ProFTPD", maxRatio: 1 / 0.7 },
    againstBar(memory, 50, 'the largest growth of the manager during an upload'),
  ];
}

export const fileUpload: Bench = {
  name: 'file-upload',
  about: 'an upload of 1 GiB through the manager, beside SFTP',
  run: async (place) => {
    const cluster = await HostingCluster.up(place);
    return measure(cluster).finally(() => cluster.down());
  },
};
