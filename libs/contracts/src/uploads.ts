import { z } from 'zod';
import { line, name } from './values.js';

/** Port 22 belongs to the SSH server of each node, and direct routing cannot change a port. */
export const SFTP_PORT = 2222;
export const SHELL_PORT = 2223;
export const FTPS_PORT = 21;
export const FTPS_PASSIVE_PORTS = { from: 50_000, to: 50_999 } as const;
export const UPLOAD_ACCOUNTS_PER_SITE = 20;
export const PUBLIC_KEYS_PER_ACCOUNT = 20;

/** The protocols with which upload accounts log in. A node reports `ssh` only if its document has `hasShell`. */
export const UPLOAD_PROTOCOLS = ['sftp', 'ftps', 'ssh'] as const;
export type UploadProtocol = (typeof UPLOAD_PROTOCOLS)[number];
/** The protocols that ProFTPD serves. */
export const TRANSFER_PROTOCOLS = ['sftp', 'ftps'] as const;
export type TransferProtocol = (typeof TRANSFER_PROTOCOLS)[number];

/** The name with which an account logs in. It is unique in the cluster, because the name of a site has no dot. */
export const uploadLoginOf = (site: string, account: string): string => `${site}.${account}`;

/** An account that may read and write the files of its site. */
export const servedUploadAccount = z.object({
  name,
  /** As crypt(3) reads it. Null if the account has only keys. */
  passwordHash: z.string().max(1000).nullable(),
  /** The base64 part of each OpenSSH public key. */
  publicKeys: z.array(z.base64().max(4096)).max(PUBLIC_KEYS_PER_ACCOUNT),
  /** Whether the account may use FTPS in addition to SFTP. */
  ftps: z.boolean(),
});

const pem = z.string().max(16_384);

/** How the upload servers identify themselves. It is the same on all nodes, so that clients notice no failover. */
export const uploadsSection = z.object({
  /** The private SSH host keys. */
  hostKeys: z.array(z.object({ keyPem: pem })).max(10_000),
  /** Null while no account may use FTPS. */
  ftps: z.object({ certificatePem: pem, keyPem: pem }).nullable(),
  /** Set while a site that allows a shell has an account. */
  hasShell: z.boolean().optional(),
});

/** One of a node's upload servers. `fault` says why it is not running, and is null if it is. */
export const observedUploadServer = z.object({ protocol: z.enum(UPLOAD_PROTOCOLS), fault: line(500).nullable() });

export type ServedUploadAccount = z.infer<typeof servedUploadAccount>;
export type UploadsSection = z.infer<typeof uploadsSection>;
export type ObservedUploadServer = z.infer<typeof observedUploadServer>;
