import {
  healthCheckSpec,
  identityHealth,
  poolPolicy,
  SECRET_CHECK_FIELDS,
  serviceHealth,
  sorryServer,
} from '#libs/contracts';
import { z } from 'zod';
import { named } from '../../../platform/schemas/named-schemas.js';

/** The schema of a secret in a request. */
const writtenSecret = z
  .string()
  .max(65_536)
  .nullable()
  .optional()
  .describe(
    'Write-only. If omitted or null, the secret of the existing check with this name and kind is kept. An empty string removes it.',
  );
const hiddenSecret = z.string().nullable().describe('Always null: a secret is never shown.');

/** Copies the check schema, replacing the schema of each secret field. */
function checksWith(secret: z.ZodType, tls: z.ZodType): z.ZodType {
  const options = healthCheckSpec.options.map((option) => {
    const shape: Record<string, z.ZodType> = { ...option.shape };
    for (const field of SECRET_CHECK_FIELDS) if (field in shape) shape[field] = secret;
    if ('tls' in shape) shape['tls'] = tls;
    // `requireReply` is optional only in requests. A stored check always has a value.
    if ('requireReply' in shape && secret === hiddenSecret) shape['requireReply'] = z.boolean();
    return z.strictObject(shape);
  });
  // The cast is safe because the discriminator is unchanged. Only the types of other fields differ.
  return z.discriminatedUnion('kind', options as unknown as typeof healthCheckSpec.options);
}

function tlsWith(secret: z.ZodType): z.ZodObject {
  const { tls } = healthCheckSpec.options[0].shape;
  const fields: Record<string, z.ZodType> = { ...tls.unwrap().shape, key: secret };
  return z.strictObject(fields);
}

const writtenTls = named('input', 'CheckTlsSpec', tlsWith(writtenSecret));
const shownTls = named('output', 'CheckTls', tlsWith(hiddenSecret));

export const writtenCheck = named('input', 'HealthCheckSpec', checksWith(writtenSecret, writtenTls.prefault({})));
export const shownCheck = named('output', 'HealthCheck', checksWith(hiddenSecret, shownTls));

/** Health settings in a request. Omitted secrets are filled in from the stored checks before full validation. */
export const writtenHealth = named(
  'input',
  'ServiceHealthSpec',
  serviceHealth.extend({ checks: z.array(writtenCheck).max(8).default([]) }),
);
const shownHealth = named('output', 'ServiceHealth', serviceHealth.extend({ checks: z.array(shownCheck) }));

export const writtenIdentityHealth = named(
  'input',
  'IdentityHealthSpec',
  identityHealth.extend({
    checks: z
      .array(writtenCheck)
      .max(8)
      .describe('Each check needs a port. The kinds program, file and icmp are refused.'),
  }),
);
named('output', 'IdentityHealth', identityHealth.extend({ checks: z.array(shownCheck) }));

const writtenSorryServer = sorryServer.extend({
  id: sorryServer.shape.id
    .nullable()
    .optional()
    .describe('Assigned by the manager. A sorry server with the same address and port keeps its id.'),
  health: writtenHealth.nullable().default(null),
});

export const writtenPool = named(
  'input',
  'PoolPolicySpec',
  poolPolicy.extend({ sorryServers: z.array(writtenSorryServer).max(16).default([]) }),
);
named(
  'output',
  'PoolPolicy',
  poolPolicy.extend({ sorryServers: z.array(sorryServer.extend({ health: shownHealth.nullable() })) }),
);

export type WrittenHealth = z.input<typeof writtenHealth>;
export type WrittenIdentityHealth = z.input<typeof writtenIdentityHealth>;
export type WrittenPool = z.input<typeof writtenPool>;
