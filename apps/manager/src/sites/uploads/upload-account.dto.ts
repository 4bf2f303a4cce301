import { ApiProperty } from '@nestjs/swagger';
import { z } from 'zod';
import { line, PUBLIC_KEYS_PER_ACCOUNT } from '#libs/contracts';
import { OBSERVED_STATES, type ObservedState } from '#libs/domain';
import { kindOf } from '#libs/kinds';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { hiddenSecret } from '../../platform/schemas/written.js';

const PASSWORD_LENGTH = { min: 12, max: 100 } as const;
const PASTED_MAX_LENGTH = 16_384;

export class UploadHostKeyView {
  /** The public key, as in a `known_hosts` file. */
  publicKey!: string;

  /** As SSH clients show it when they first connect. */
  fingerprint!: string;
}

export class UploadAccountStatusView {
  /** Whether the app servers accept logins of this account. */
  @ApiProperty({ enum: OBSERVED_STATES, enumName: 'ObservedState' })
  state!: ObservedState;

  reason!: string;

  /** The user name for logging in, which is `SITE.NAME`. */
  login!: string;

  /** The site's virtual IP. Any host name that resolves to it works, too. */
  address!: string;

  /** The port of SFTP. */
  @ApiProperty({ type: 'integer' })
  port!: number;

  hasPassword!: boolean;

  /** The keys with which every node identifies itself to SFTP clients. */
  @ApiProperty({ type: [UploadHostKeyView] })
  hostKeys!: UploadHostKeyView[];

  /** The SHA-256 fingerprint of the self-signed certificate for FTPS. Null if the account may not use FTPS. */
  certificateFingerprint!: string | null;
}

const ftps = z.boolean().describe('Whether the account may also use FTP over TLS, with its password.');

const written = z
  .strictObject({
    publicKeys: z
      .array(z.string().max(PASTED_MAX_LENGTH))
      .max(PUBLIC_KEYS_PER_ACCOUNT)
      .describe(
        'SSH public keys in the format of OpenSSH or RFC 4716 (PuTTY). They replace the current keys. An entry may contain several keys.',
      ),
    password: line(PASSWORD_LENGTH.max)
      .refine(
        (text) => text === '' || text.length >= PASSWORD_LENGTH.min,
        `must have at least ${PASSWORD_LENGTH.min} characters`,
      )
      .nullable()
      .describe('It is never shown. Omit it or send null to keep the current one, or send an empty text to remove it.'),
    ftps: ftps.describe(`${ftps.description} Switching it on needs a role with sites:write. The default is false.`),
  })
  .partial();

const shown = z.strictObject({
  publicKeys: z.array(z.string()).describe('The SSH public keys, in the format of OpenSSH.'),
  password: hiddenSecret,
  ftps,
});

const kind = kindOf('upload-account');

export const uploadAccountApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { written, shown, status: UploadAccountStatusView }),
  summaries: {
    create: "Adds an account that can read and write a site's files by SFTP. It needs a public key or a password.",
    patch: 'Changes an upload account. Removing a key or changing the password ends its open sessions.',
    remove: 'Deletes an upload account and ends its open sessions. The files stay.',
  },
};
