import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import { SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import { S3_LOGIN, startS3Server } from '../../shared/s3-server.js';
import { CLUSTER_DIRECTORY, outside, type WholeCluster } from '../cluster/cluster.js';

export const KIT_FILE = join(CLUSTER_DIRECTORY, 'recovery-kit.json');
const PORT = 8333;
const BUCKET = `http://${SWITCH_ADDRESS}:${PORT}/backups`;

/** Starts an S3 server outside the cluster, makes it the destination, and saves the recovery kit. */
export async function enableBackups(cluster: WholeCluster): Promise<void> {
  await startS3Server({ directory: join(CLUSTER_DIRECTORY, 's3'), address: SWITCH_ADDRESS, port: PORT });
  const secretFile = join(CLUSTER_DIRECTORY, 's3-secret');
  await writeFile(secretFile, `${S3_LOGIN.secretAccessKey}\n`);
  const login = `--access-key-id ${S3_LOGIN.accessKeyId} --secret-access-key-file ${secretFile}`;
  await cluster.cli(`backups enable s3:${BUCKET}/main ${login}`);
  await cluster.cli(`backups kit ${KIT_FILE}`);
}

/** Lists the objects of the bucket, with their times and checksums. */
export async function listObjects(): Promise<string[]> {
  const login = [
    '--aws-sigv4',
    'aws:amz:us-east-1:s3',
    '--user',
    `${S3_LOGIN.accessKeyId}:${S3_LOGIN.secretAccessKey}`,
  ];
  const xml = await mustRun(outside, ['curl', '--silent', '--show-error', '--fail-with-body', ...login, BUCKET]);
  expect(xml.includes('<IsTruncated>false') && xml.includes('/snapshots/'), `The list is incomplete: ${xml}`);
  return xml.match(/<Contents>.*?<\/Contents>/g) ?? [];
}
