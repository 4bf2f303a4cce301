import {
  type BackupCredentials,
  type CommandPayload,
  type CommandType,
  type CredentialChange,
  type DestinationTest,
  type MachineState,
  mapSharedLists,
  SERVED_SITES_PATH,
  type ServedSite,
} from '#libs/contracts';
import { inBackupDestination } from '../../platform/secrets/backup-secrets.js';
import { mapSecrets, secretsIn } from '../../platform/secrets/check-secrets.js';
import {
  sealedSecretsOf,
  STAND_IN,
  withOpened,
  withoutSecrets,
  withStandIns,
} from '../../platform/secrets/document-secrets.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';

type Trial = CommandPayload<'health.trial'>;

/** The two payload types that contain health checks, and therefore secrets. */
type Secretive = { readonly state: MachineState } | Trial;

const isSecretive = (type: CommandType, _payload: unknown): _payload is Secretive =>
  type === 'machine-state.apply' || type === 'health.trial';

/** The fields of other payloads that hold an encrypted password. */
const PASSWORD_FIELDS: Partial<Record<CommandType, readonly string[]>> = {
  'wordpress.install': ['databasePassword', 'adminPassword'],
  'account.fetch': ['credential'],
  'database.site-dump': ['password'],
  'database.guard-import': ['password'],
  'mail.fetch-imap': ['credentials'],
};

function mapPasswords(type: CommandType, payload: object, replace: (encrypted: string) => string | null): object {
  const inCredentials = (one: BackupCredentials): object => inBackupDestination(one, (text) => replace(text) ?? '');
  if (type === 'backup.test') {
    const test = payload as DestinationTest;
    const formerPasswords = test.formerPasswords?.map((text) => replace(text) ?? '');
    return { ...inCredentials(test), ...(formerPasswords && { formerPasswords }) };
  }
  if (type === 'backup.change-credentials') {
    const { old, next } = payload as CredentialChange;
    return { ...payload, old: inCredentials(old), next: inCredentials(next) };
  }
  return (PASSWORD_FIELDS[type] ?? []).reduce(
    (mapped, field) => ({ ...mapped, [field]: replace(String(Reflect.get(payload, field))) }),
    payload,
  );
}

function listPasswords(type: CommandType, payload: object): Set<string> {
  const found = new Set<string>();
  mapPasswords(type, payload, (encrypted) => (found.add(encrypted), encrypted));
  return found;
}

/** Replaces the encrypted secrets with placeholders, so that the payload passes schema validation. */
export function withPayloadStandIns(type: CommandType, payload: object): object {
  if (!isSecretive(type, payload)) return payload;
  if ('state' in payload) return { state: withStandIns(payload.state) };
  return mapSecrets(payload, (_sealed, field) => STAND_IN[field]);
}

/** Lists the encrypted secrets in a payload. */
export function listEncryptedSecrets(type: CommandType, payload: object): ReadonlySet<string> {
  if (!isSecretive(type, payload)) return listPasswords(type, payload);
  if ('state' in payload) return sealedSecretsOf(payload.state);
  return new Set([...secretsIn([payload])].filter((secret) => secret.startsWith(SEALED)));
}

/** Replaces each encrypted secret with its plain text from `opened`. */
export function openedPayload(type: CommandType, payload: object, opened: ReadonlyMap<string, string>): unknown {
  if (!isSecretive(type, payload)) return mapPasswords(type, payload, (encrypted) => opened.get(encrypted) ?? null);
  if ('state' in payload) return { ...payload, state: withOpened(payload.state, opened) };
  return mapSecrets(payload, (sealed, field) => opened.get(sealed) ?? STAND_IN[field]);
}

/** Removes the secrets, so that the payload can be shown to users. */
export function shownPayload(type: CommandType, payload: object): object {
  if (!isSecretive(type, payload)) return mapPasswords(type, payload, () => null);
  return 'state' in payload
    ? { state: withoutCronCommands(withoutSecrets(payload.state)) }
    : mapSecrets(payload, () => null);
}

/** Commands often contain passwords, and reading a payload needs no permission on any site. */
const withoutCronCommands = (document: MachineState): MachineState =>
  mapSharedLists(document, (list, path) => {
    if (path !== SERVED_SITES_PATH) return list;
    return (list as ServedSite[]).map((site) => ({
      ...site,
      cronJobs: site.cronJobs?.map((job) => ({ ...job, command: '' })),
    }));
  });
