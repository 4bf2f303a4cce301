import type {
  AddressProvider,
  ArbiterSection,
  DatabaseServer,
  ManagerWatchdogSection,
  MachineState,
  PartnershipSection,
  ServiceHealth,
  WriterRolesSection,
} from '#libs/contracts';
import { inBackupDestination } from './backup-secrets.js';
import { mapSecrets, secretsIn } from './check-secrets.js';
import { inProtectedDirectories } from './directory-secrets.js';
import { inDns } from './dns-secrets.js';
import { inMail, inRelay } from './mail-secrets.js';
import { inPool, SEALED } from './seal-mark.js';
import { inSms } from './sms-secrets.js';
import { inUploadAccounts, inUploads } from './upload-secrets.js';
import { inWebTools } from './web-tool-secrets.js';

type Secretive = Pick<MachineState, 'director' | 'sections'>;
type Sites = NonNullable<NonNullable<MachineState['sections']>['sites']>;
interface Change {
  readonly health: <T extends Pick<ServiceHealth, 'checks'>>(health: T) => T;
  readonly key: (key: string) => string;
  readonly password: (secret: string) => string;
}

/** Placeholders for secrets, for when only the structure of a configuration document matters. */
export const STAND_IN = { password: 'x', secret: 'x', key: '-----BEGIN PRIVATE KEY-----' } as const;

/** Collects the encrypted secrets in a node's configuration document. */
export function sealedSecretsOf({ director, sections }: Secretive): Set<string> {
  const healths = (director?.virtualServices ?? []).flatMap(({ health, pool }) => [
    health,
    ...pool.sorryServers.map((server) => server.health).filter((own) => own !== null),
  ]);
  const ofRoles = (sections?.writerRoles?.roles ?? []).flatMap(({ health }) => health ?? []);
  const keys = (sections?.sites?.served ?? []).flatMap(({ tls }) => (tls === null ? [] : tls.keyPem));
  if (sections?.sites?.mailRelay?.login) keys.push(sections.sites.mailRelay.login.password);
  if (sections?.arbiter !== undefined) keys.push(sections.arbiter.tls.keyPem);
  if (sections?.partnership?.fence) keys.push(sections.partnership.fence.password);
  if (sections?.lookout !== undefined) inLookout(sections.lookout, (secret) => (keys.push(secret), secret));
  if (sections?.dns !== undefined) inDns(sections.dns, (secret) => (keys.push(secret), secret));
  if (sections?.mail !== undefined) inMail(sections.mail, (secret) => (keys.push(secret), secret));
  if (sections?.webTools !== undefined) inWebTools(sections.webTools, (secret) => (keys.push(secret), secret));
  if (sections?.uploads !== undefined) inUploads(sections.uploads, (secret) => (keys.push(secret), secret));
  if (sections?.backupDestination !== undefined)
    inBackupDestination(sections.backupDestination, (secret) => (keys.push(secret), secret));
  for (const site of sections?.sites?.served ?? []) inUploadAccounts(site, (secret) => (keys.push(secret), secret));
  for (const site of sections?.sites?.served ?? [])
    inProtectedDirectories(site, (secret) => (keys.push(secret), secret));
  for (const server of sections?.databaseServers ?? []) inDatabases(server, (secret) => (keys.push(secret), secret));
  for (const { secret } of sections?.addressProviders ?? []) keys.push(secret);
  const inGateway: string[] = [];
  if (sections?.sms !== undefined) inSms(sections.sms, (secret) => (inGateway.push(secret), secret));
  return new Set(
    [...secretsIn([...healths, ...ofRoles, ...(sections?.hostMonitors ?? [])]), ...keys, ...inGateway].filter(
      (secret) => secret.startsWith(SEALED),
    ),
  );
}

function inDocument<T extends Secretive>(document: T, change: Change): T {
  const { director, sections } = document;
  const virtualServices = director?.virtualServices.map((service) => ({
    ...service,
    health: change.health(service.health),
    pool: inPool(service.pool, change.health),
  }));
  return {
    ...document,
    ...(director === null ? {} : { director: { ...director, virtualServices } }),
    ...(sections === undefined ? {} : { sections: inSections(sections, change) }),
  };
}

const inSections = (
  sections: NonNullable<Secretive['sections']>,
  change: Change,
): NonNullable<Secretive['sections']> => ({
  ...sections,
  ...(sections.sites === undefined
    ? {}
    : { sites: { ...inSites(sections.sites, change), ...inMailRelay(sections.sites, change) } }),
  ...(sections.databaseServers === undefined
    ? {}
    : { databaseServers: sections.databaseServers.map((server) => inDatabases(server, change.password)) }),
  ...(sections.backupDestination && {
    backupDestination: inBackupDestination(sections.backupDestination, change.password),
  }),
  ...(sections.addressProviders && { addressProviders: inProviders(sections.addressProviders, change) }),
  ...(sections.sms === undefined ? {} : { sms: inSms(sections.sms, change.password) }),
  ...(sections.hostMonitors === undefined ? {} : { hostMonitors: sections.hostMonitors.map(change.health) }),
  ...(sections.dns === undefined ? {} : { dns: inDns(sections.dns, change.password) }),
  ...(sections.mail === undefined ? {} : { mail: inMail(sections.mail, change.password) }),
  ...(sections.webTools && { webTools: inWebTools(sections.webTools, change.password) }),
  ...(sections.uploads === undefined ? {} : { uploads: inUploads(sections.uploads, change.key) }),
  ...(sections.writerRoles === undefined ? {} : { writerRoles: inRoles(sections.writerRoles, change) }),
  ...(sections.arbiter === undefined ? {} : { arbiter: inArbiter(sections.arbiter, change) }),
  ...(sections.partnership === undefined ? {} : { partnership: inPartnership(sections.partnership, change) }),
  ...(sections.lookout === undefined ? {} : { lookout: inLookout(sections.lookout, change.password) }),
});

const inProviders = (providers: readonly AddressProvider[], { password }: Change): AddressProvider[] =>
  providers.map((one) => (one.secret === '' ? one : { ...one, secret: password(one.secret) }));

const inMailRelay = ({ mailRelay }: Sites, { password }: Change): Pick<Sites, 'mailRelay'> =>
  mailRelay === undefined ? {} : { mailRelay: inRelay(mailRelay, password) };

const inDatabases = ({ external, users, ...rest }: DatabaseServer, change: Change['password']): DatabaseServer => ({
  ...rest,
  external: external && { ...external, password: change(external.password) },
  users: users.map((user) => ({ ...user, passwordHash: change(user.passwordHash) })),
});

const inLookout = (
  { ways: { mail, provider, snmp, ...withoutSecret }, ...rest }: ManagerWatchdogSection,
  change: Change['password'],
): ManagerWatchdogSection => ({
  ...rest,
  ways: {
    ...withoutSecret,
    mail:
      mail?.login === undefined ? mail : { ...mail, login: { ...mail.login, password: change(mail.login.password) } },
    provider: provider && { ...provider, secret: provider.secret === null ? null : change(provider.secret) },
    snmp: snmp && { ...snmp, community: change(snmp.community) },
  },
});

const inRoles = (section: WriterRolesSection, change: Change): WriterRolesSection => ({
  ...section,
  roles: section.roles.map((role) =>
    role.health === undefined ? role : { ...role, health: change.health(role.health) },
  ),
});

const inPartnership = ({ fence, ...rest }: PartnershipSection, { password }: Change): PartnershipSection => ({
  ...rest,
  fence: fence && { ...fence, password: password(fence.password) },
});

const inArbiter = (section: ArbiterSection, { key }: Change): ArbiterSection => ({
  ...section,
  tls: { ...section.tls, keyPem: key(section.tls.keyPem) },
});

const inSites = ({ served, ...others }: Sites, { key }: Change): Sites => ({
  ...others,
  served: served.map((site) => ({
    ...site,
    ...inUploadAccounts(site, key),
    ...inProtectedDirectories(site, key),
    tls: site.tls === null ? null : { ...site.tls, keyPem: key(site.tls.keyPem) },
  })),
});

/** Replaces each encrypted secret with its plaintext from `opened`, or with a placeholder if it is missing there. */
export const withOpened = <T extends Secretive>(document: T, opened: ReadonlyMap<string, string>): T =>
  inDocument(document, {
    health: (health) => mapSecrets(health, (sealed, field) => opened.get(sealed) ?? STAND_IN[field]),
    key: (sealed) => opened.get(sealed) ?? STAND_IN.key,
    password: (sealed) => opened.get(sealed) ?? STAND_IN.secret,
  });

/** Replaces the secrets with placeholders, so that the configuration document passes its schema. */
export const withStandIns = <T extends Secretive>(document: T): T => withOpened(document, new Map());

/** Removes the secrets, so that the configuration document can be shown to users. */
export const withoutSecrets = <T extends Secretive>(document: T): T =>
  inDocument(document, { health: (health) => mapSecrets(health, () => null), key: () => '', password: () => '' });
