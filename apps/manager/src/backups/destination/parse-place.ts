import { type BackupPlace, parseBackupPlace } from '#libs/config';
import { messageOf } from '#libs/errors';
import { EXPORT_ROOT, USE_ROOT } from '#libs/storage';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';

export type Place = BackupPlace | { readonly kind: 's3'; readonly url: string };

const S3_FORM = 's3:https://host/bucket/prefix';
const NEEDS_FULL_PATH =
  'needs the full path of a directory on the host, such as /home/backups on a Hetzner Storage Box';
/** `user@host:/directory`, as scp and restic write it. */
const SCP_FORM = /^(?:sftp:)?([^@/:]+@(?:\[[^\]]+\]|[^:/]+)):(.*)$/i;
/** Providers show a bucket as a part of the host name, but restic takes it from the path. */
const BUCKET_HOST =
  /^(.+)\.(s3(?:[.-][a-z0-9-]+)?\.(?:amazonaws\.com|backblazeb2\.com|wasabisys\.com|scw\.cloud)|[a-z0-9]+\.(?:digitaloceanspaces|your-objectstorage)\.com)$/;

/** Reads a destination in the spellings of restic, scp and the S3 providers. */
export function parsePlace(text: string): Place {
  try {
    return parseAnyPlace(text.trim());
  } catch (error) {
    const message = error instanceof URIError ? 'has an invalid % escape' : messageOf(error);
    throw invalidInput([{ pointer: '/place', message }]);
  }
}

function parseAnyPlace(text: string): Place {
  if (/^(s3:|https?:\/\/)/i.test(text)) return parseS3(text);
  if (/^(\/|local:\/|file:\/\/\/)/i.test(text)) return parseDirectory(text.replace(/^\w+:/, ''));
  if (/^(sftp|ssh):\/\//i.test(text)) return parseSftp(text.replace(/^\w+/, 'sftp'));
  const [, account, path = ''] = SCP_FORM.exec(text) ?? [];
  if (account === undefined) throw new Error(`must be an absolute directory, sftp://user@host/directory or ${S3_FORM}`);
  if (!path.startsWith('/')) throw new Error('needs an absolute directory, as in sftp://user@host:22/directory');
  return parseSftp(`sftp://${account}${path}`);
}

const tidyPath = (path: string): string =>
  path
    .replaceAll(/(\/+\.(?=\/|$))+/g, '')
    .replaceAll(/\/+/g, '/')
    .replace(/[/ ]+$/, '');

function parseDirectory(text: string): Place {
  const place = parseBackupPlace(tidyPath(text) || '/');
  if ([EXPORT_ROOT, USE_ROOT].some((root) => `${place.path}/`.startsWith(`${root}/`)))
    throw new Error('is on a store, so the backups would be lost together with the sites');
  return place;
}

function parseSftp(text: string): Place {
  if (/^sftp:\/\/[^/@]*:.*@/.test(text))
    throw new Error("must not contain a password: nodes log in with the cluster's SSH key");
  if (/[?#]/.test(text)) throw new Error('must not contain ? or #');
  // rsync and Borg read such a path as relative to the home directory, and dropping the dot would make it absolute.
  if (/^sftp:\/\/[^/]*\/+\.(\/|$)/.test(text)) throw new Error(NEEDS_FULL_PATH);
  const place = parseBackupPlace(text);
  const path = tidyPath(place.path);
  if (path === '' || path.startsWith('/~')) throw new Error(NEEDS_FULL_PATH);
  if (place.kind === 'sftp' && place.port === 0) throw new Error('has an invalid port');
  return { ...place, path };
}

function parseS3(text: string): Place {
  // For the AWS tools this is a bucket, and for restic a host. Guessing could send the credentials to the wrong party.
  if (/^s3:\/\/[^./:]*(\/|$)/i.test(text)) throw new Error(`lacks the provider's host: use ${S3_FORM}`);
  if (text.includes('@')) throw new Error('must not contain credentials: give the access key separately');
  const address = text.replace(/^s3:(\/\/)?/i, '');
  const url = URL.parse(/^https?:\/\//i.test(address) ? address : `https://${address}`);
  if (url === null || url.search !== '' || url.hash !== '') throw new Error(`is not of the form ${S3_FORM}`);
  const [, bucket = '', host = url.host] = BUCKET_HOST.exec(url.host) ?? [];
  const path = tidyPath(`/${bucket}${url.pathname}`);
  if (path === '') throw new Error(`lacks the bucket: use ${S3_FORM}`);
  if (!/^[\w./=-]+$/.test(path)) throw new Error('may have only letters, digits and . _ - = in its bucket and prefix');
  return { kind: 's3', url: `${url.protocol}//${host}${path}` };
}
