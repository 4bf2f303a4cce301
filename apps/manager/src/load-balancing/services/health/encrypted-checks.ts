import { Injectable } from '@nestjs/common';
import { poolPolicy, type PoolPolicy, serviceHealth, type ServiceHealth } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { Clock } from '../../../platform/config/clock.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import { newId } from '../../../platform/common/new-id.js';
import { schemaFaults } from '#libs/nest-kit';
import { secretPlaces } from '../../../platform/secrets/check-secrets.js';
import { STAND_IN } from '../../../platform/secrets/document-secrets.js';
import { SEALED } from '../../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../../platform/secrets/secret-cipher.js';
import type { WrittenHealth, WrittenPool } from './health.schemas.js';

type Json = Record<string, unknown>;

/** Prepares health and pool settings for storage by filling in defaults and encrypting secrets. */
@Injectable()
export class EncryptedChecks {
  constructor(
    private readonly cipher: SecretCipher,
    private readonly clock: Clock,
  ) {}

  /**
   * Fills in omitted secrets from the stored checks and validates the result. `at` is the JSON Pointer to the input.
   */
  async health(
    written: WrittenHealth,
    stored: Pick<ServiceHealth, 'checks'> | null,
    at: string,
  ): Promise<ServiceHealth> {
    const draft = structuredClone(written) as { checks?: Json[] };
    const kept = new Map<string, string>();
    (draft.checks ?? []).forEach((check, index) => {
      const { kind, name = 'check' } = check;
      const before = stored?.checks.find((other) => other.kind === kind && other.name === name);
      for (const [place, secret] of keepSecrets(check, before)) kept.set(`${index} ${place}`, secret);
    });
    const result = serviceHealth.safeParse(draft);
    if (!result.success) throw invalidInput(schemaFaults(result.error.issues, at, draft));
    const health = result.data;
    for (const [index, check] of health.checks.entries()) {
      for (const { name, field, holder } of secretPlaces(check)) {
        const secret = holder[field];
        if (typeof secret !== 'string') continue;
        holder[field] = kept.get(`${index} ${name}`) ?? `${SEALED}${await this.cipher.encrypt(secret)}`;
      }
    }
    return health;
  }

  /**
   * Like `health`, for a pool. A sorry server with the same address and port keeps its id. One that is sent with its id
   * keeps its secrets at any address.
   */
  async pool(written: WrittenPool, stored: PoolPolicy | null, at: string): Promise<PoolPolicy> {
    const sorryServers = [];
    for (const [index, server] of (written.sorryServers ?? []).entries()) {
      const address = canonicalAddress(server.address);
      const before = stored?.sorryServers.find((other) => other.address === address && other.port === server.port);
      const { health: own = null } = server;
      const where = `${at}/sorryServers/${index}/health`;
      const former = stored?.sorryServers.find(({ id }) => id === server.id) ?? before;
      const health = own === null ? null : await this.health(own, former?.health ?? null, where);
      const { weight = 1, port, forwardingMethod } = server;
      const id = before?.id ?? newId(this.clock.now());
      sorryServers.push({ id, address, port, forwardingMethod, weight, health });
    }
    // Leave the sorry servers out of the validation, because their secrets are now encrypted and no longer match the
    // schema.
    const draft = { ...written, sorryServers: [] };
    const result = poolPolicy.safeParse(draft);
    if (!result.success) throw invalidInput(schemaFaults(result.error.issues, at, draft));
    return { ...result.data, sorryServers };
  }
}

/**
 * Puts placeholders in place of unchanged secrets and removes emptied secrets. Returns the unchanged secrets, keyed by
 * their location.
 */
function keepSecrets(check: Json, before: unknown): [string, string][] {
  const present = new Map(secretPlaces(before).map(({ name, field, holder }) => [name, holder[field]]));
  return secretPlaces(check).flatMap(({ name, field, holder }): [string, string][] => {
    const written = holder[field];
    if (typeof written === 'string' && written !== '') return [];
    const secret = present.get(name);
    const isKept = typeof secret === 'string' && written !== '';
    if (isKept) holder[field] = STAND_IN[field];
    else if (field in holder) Reflect.deleteProperty(holder, field);
    return isKept ? [[name, secret]] : [];
  });
}
