import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';
import type { Prompt } from '../../prompt.js';
import { readIntactText } from '../../text-file.js';

export interface DestinationOptions {
  readonly accessKeyId?: string;
  readonly secretAccessKeyFile?: string;
  readonly region?: string;
  readonly acceptNewHostKey?: boolean;
}

export const withDestinationOptions = (command: Command): Command =>
  command
    .argument(
      '[place]',
      '/directory, sftp://user@host/directory or s3:https://host/bucket/prefix (default: the saved one)',
    )
    .option('--access-key-id <id>', 'the access key for S3')
    .option('--secret-access-key-file <file>', 'read its secret from this file instead of asking for it')
    .option('--region <region>', 'the S3 region, if the provider needs it')
    .option('--accept-new-host-key', 'accept that the key of the SFTP host has changed');

export async function readDestination(
  place: string | undefined,
  { accessKeyId, secretAccessKeyFile, region, acceptNewHostKey }: DestinationOptions,
  prompt: Prompt,
): Promise<Schemas['SetBackupDestination']> {
  const body = {
    ...(place !== undefined && { place }),
    ...(accessKeyId !== undefined && { accessKeyId }),
    ...(region !== undefined && { region }),
    ...(acceptNewHostKey === true && { acceptNewHostKey }),
  };
  if (secretAccessKeyFile !== undefined) return { ...body, secretAccessKey: readSecret(secretAccessKeyFile) };
  return accessKeyId === undefined ? body : { ...body, secretAccessKey: await prompt.secret('Secret access key: ') };
}

function readSecret(file: string): string {
  const secret = readIntactText(file).trim();
  if (secret === '' || secret.includes('\n'))
    throw new UsageError(`${file} must contain only the secret access key, on one line.`);
  return secret;
}
