import type { Client, Entry } from 'ldapts';
import { messageOf } from '#libs/errors';
import { DISABLING_ATTRIBUTES, isDisabled } from './disabled-entries.js';
import { escapeDn, escapeFilter, fillTemplate } from './escape.js';
import { connectLdap } from './ldap-connection.js';
import type { LdapSettings } from './ldap-settings.js';
import { noRole, type OutsideUser, type Verdict } from './outside-user.js';
import { roleOfGroups } from './role-of-groups.js';
import { resolveShortNames, type ShortNames } from './short-group-names.js';
import { SourceFailure, type ReportStep } from './steps.js';

/** The LDAP settings, together with the decrypted password of the `bindDn` account. */
export interface LdapAccess {
  readonly settings: LdapSettings;
  readonly bindPassword: string;
}

/** Attributes that identify an entry permanently, in OpenLDAP, FreeIPA, 389 Directory Server and Active Directory. */
const LASTING_IDS = ['entryUUID', 'ipaUniqueID', 'nsUniqueId', 'objectGUID'];
const GROUPS_MAX = 1000;

const codeOf = (error: unknown): number | null =>
  error instanceof Error && 'code' in error && typeof error.code === 'number' ? error.code : null;
/** LDAP result codes (RFC 4511 section 4.1.9). */
const SIZE_LIMIT = 4;
const NO_SUCH_OBJECT = 32;
const INVALID_DN = 34;
const NO_RIGHTS = 50;
const REFUSED_BINDS = [INVALID_DN, 48, 49, NO_RIGHTS, 53];

/**
 * Finds the user, verifies the password, and maps the groups to a role. Throws a `SourceFailure` that names the failed
 * step.
 */
export async function identify(
  access: LdapAccess,
  { name, password }: { readonly name: string; readonly password: string },
  reportStep: ReportStep,
): Promise<OutsideUser> {
  // Refuse an empty password here, because an LDAP bind without a password succeeds for any user (RFC 4513 section
  // 5.1.2).
  if (password === '') throw wrongPassword(name);
  const { settings } = access;
  const client = await connectLdap(settings, reportStep);
  try {
    if (settings.userDn === '') await bindService(client, access, reportStep);
    else await bindUser(client, fillTemplate(settings.userDn, { name }, escapeDn), { name, password }, reportStep);
    const entry = await findUser(client, settings, name, reportStep);
    const memberships = await readMemberships(client, settings, entry, name);
    if (settings.userDn === '') await bindUser(client, entry.dn, { name, password }, reportStep);
    return toOutsideUser(settings, entry, memberships, reportStep);
  } finally {
    await client.unbind().catch(() => undefined);
  }
}

/** Tests as much of the settings as is possible without a user's password. */
export async function inspect(
  access: LdapAccess,
  name: string | null,
  reportStep: ReportStep,
): Promise<OutsideUser | null> {
  const { settings } = access;
  const client = await connectLdap(settings, reportStep);
  try {
    if (settings.userDn !== '') return null;
    await bindService(client, access, reportStep);
    await assertBase(client, settings, reportStep);
    if (name === null) return null;
    const entry = await findUser(client, settings, name, reportStep);
    return toOutsideUser(settings, entry, await readMemberships(client, settings, entry, name), reportStep);
  } finally {
    await client.unbind().catch(() => undefined);
  }
}

/** If users bind as themselves and there is no bind DN, the directory answers only during a login. */
export const canRecheck = ({ userDn, bindDn }: LdapSettings): boolean => userDn === '' || bindDn !== '';

/** Asks about one user. Throws a `SourceFailure` if the directory gives no clear answer. */
export type RecheckEntry = (name: string, externalId: string, now: Date) => Promise<Verdict>;

/** Lets `work` ask about any number of users over one connection. */
export async function recheckEntries(
  access: LdapAccess,
  work: (recheck: RecheckEntry) => Promise<void>,
): Promise<void> {
  const { settings } = access;
  const client = await connectLdap(settings, ignoreStep);
  try {
    await bindService(client, access, ignoreStep);
    await work((name, externalId, now) => recheckEntry(client, settings, { name, externalId }, now));
  } finally {
    await client.unbind().catch(() => undefined);
  }
}

const ignoreStep: ReportStep = () => undefined;

async function recheckEntry(
  client: Client,
  settings: LdapSettings,
  { name, externalId }: Pick<OutsideUser, 'name' | 'externalId'>,
  now: Date,
): Promise<Verdict> {
  try {
    const entry = await findUser(client, settings, name, ignoreStep);
    if (lastingId(entry) !== externalId) return { kind: 'refused', reason: `${name} is now another entry.` };
    if (isDisabled((attribute) => textsOf(entry, attribute)[0] ?? '', now))
      return { kind: 'refused', reason: `${entry.dn} is disabled.` };
    const { role } = toOutsideUser(settings, entry, await readMemberships(client, settings, entry, name), ignoreStep);
    return { kind: 'confirmed', role };
  } catch (error) {
    if (!(error instanceof SourceFailure) || error.kind === 'away' || error.kind === 'settings') throw error;
    return { kind: 'refused', reason: error.message };
  }
}

async function bindService(
  client: Client,
  { settings, bindPassword }: LdapAccess,
  reportStep: ReportStep,
): Promise<void> {
  const { bindDn } = settings;
  if (bindDn === '') return;
  try {
    await client.bind(bindDn, bindPassword);
  } catch (error) {
    if (!REFUSED_BINDS.includes(codeOf(error) ?? 0)) throw requestFailure(error);
    throw new SourceFailure(
      'bind',
      'settings',
      `The directory refuses ${bindDn}: the DN or its password is wrong.`,
      'Check the bind DN, and enter its password again.',
      { cause: error },
    );
  }
  reportStep('bind', `The directory accepts ${bindDn}.`);
}

async function bindUser(
  client: Client,
  dn: string,
  { name, password }: { readonly name: string; readonly password: string },
  reportStep: ReportStep,
): Promise<void> {
  try {
    await client.bind(dn, password);
  } catch (error) {
    throw REFUSED_BINDS.includes(codeOf(error) ?? 0) ? wrongPassword(name, error) : requestFailure(error);
  }
  reportStep('password', `The password of ${name} is correct.`);
}

async function assertBase(client: Client, { baseDn }: LdapSettings, reportStep: ReportStep): Promise<void> {
  const options = { scope: 'base', filter: '(objectClass=*)', attributes: ['1.1'] } as const;
  const found = await client
    .search(baseDn, { ...options, attributes: [...options.attributes] })
    .catch((error: unknown) => rethrow(error, baseDn));
  if (found.searchEntries.length === 0) throw noBase(baseDn);
  reportStep('base', `${baseDn} exists.`);
}

async function findUser(client: Client, settings: LdapSettings, name: string, reportStep: ReportStep): Promise<Entry> {
  const { baseDn, userFilter, nameAttribute, groupAttribute } = settings;
  const filter = fillTemplate(userFilter, { name }, escapeFilter);
  const { searchEntries } = await client
    .search(baseDn, {
      scope: 'sub',
      filter,
      sizeLimit: 2,
      explicitBufferAttributes: ['objectGUID'],
      attributes: [nameAttribute, 'displayName', 'cn', groupAttribute, ...LASTING_IDS, ...DISABLING_ATTRIBUTES],
    })
    .catch((error: unknown) => {
      if (codeOf(error) === SIZE_LIMIT) throw severalUsers(name, filter);
      return rethrow(error, baseDn);
    });
  const [entry, other] = searchEntries;
  if (other !== undefined) throw severalUsers(name, filter);
  if (entry === undefined) {
    throw new SourceFailure(
      'user',
      'unknown',
      `No user under ${baseDn} matches ${filter}.`,
      'Check the name, the base DN and the filter; the bind DN must be allowed to read users.',
    );
  }
  reportStep('user', `${name} is ${entry.dn}.`);
  return entry;
}

interface Memberships {
  /** The user's groups as DNs, or as plain names if the group attribute contains plain names. */
  readonly groups: readonly string[];
  readonly shortNames: ShortNames;
}

async function readMemberships(
  client: Client,
  settings: LdapSettings,
  entry: Entry,
  name: string,
): Promise<Memberships> {
  const groups = await groupsOf(client, settings, entry, name);
  const shortNames = await resolveShortNames(client, settings, groups).catch((error: unknown) => {
    throw requestFailure(error);
  });
  return { groups, shortNames };
}

async function groupsOf(client: Client, settings: LdapSettings, entry: Entry, name: string): Promise<string[]> {
  const { groupBaseDn, groupFilter, groupAttribute } = settings;
  const named = textsOf(entry, groupAttribute);
  if (groupBaseDn === '') return named;
  const filter = fillTemplate(groupFilter, { dn: entry.dn, name }, escapeFilter);
  const { searchEntries } = await client
    .search(groupBaseDn, { scope: 'sub', filter, sizeLimit: GROUPS_MAX, attributes: ['1.1'] })
    .catch((error: unknown) => rethrow(error, groupBaseDn, 'groups'));
  return [...named, ...searchEntries.map(({ dn }) => dn)];
}

function toOutsideUser(
  settings: LdapSettings,
  entry: Entry,
  { groups, shortNames }: Memberships,
  reportStep: ReportStep,
): OutsideUser {
  const [name] = textsOf(entry, settings.nameAttribute);
  if (name === undefined) {
    throw new SourceFailure(
      'user',
      'settings',
      `${entry.dn} has no ${settings.nameAttribute}.`,
      'Set the attribute that holds the login name: uid, or sAMAccountName in Active Directory.',
    );
  }
  const listed = groups.length === 0 ? `${name} is in no group.` : `${name} is in ${groups.slice(0, 20).join('; ')}.`;
  reportStep('groups', [listed, ...shortNames.doubts].join(' '));
  const role = roleOfGroups([...groups, ...shortNames.matched], settings.roles);
  if (role === null) throw shortNames.doubts.length === 0 ? noRole(name) : ambiguousGroup(name);
  reportStep('role', `${name} has the role ${role} here.`);
  const displayName = textsOf(entry, 'displayName')[0] ?? textsOf(entry, 'cn')[0] ?? '';
  return { externalId: lastingId(entry), name, displayName, role };
}

function lastingId(entry: Entry): string {
  for (const attribute of LASTING_IDS) {
    const value = [entry[attribute] ?? []].flat()[0];
    if (value === undefined || value.length === 0) continue;
    return `${attribute}=${typeof value === 'string' ? value : value.toString('hex')}`.toLowerCase();
  }
  return entry.dn.toLowerCase();
}

/** Returns the values of an attribute. Servers may return its name in a different letter case. */
function textsOf(entry: Entry, attribute: string): string[] {
  const key = Object.keys(entry).find((one) => one.toLowerCase() === attribute.toLowerCase());
  const values = key === undefined ? [] : [entry[key] ?? []].flat();
  return values.map((value) => value.toString()).filter((text) => text !== '');
}

const wrongPassword = (name: string, cause?: unknown): SourceFailure =>
  new SourceFailure(
    'password',
    'unknown',
    `The directory rejected the password of ${name}.`,
    'Check the password, and whether the directory has locked the user.',
    { cause },
  );

const ambiguousGroup = (name: string): SourceFailure =>
  new SourceFailure(
    'role',
    'outside',
    `${name} has no role, because several groups in the directory have the name that the settings use.`,
    'Ask an admin to enter the full DN of the group under Settings → User sources.',
  );

const severalUsers = (name: string, filter: string): SourceFailure =>
  new SourceFailure(
    'user',
    'settings',
    `Several users match ${filter}, so the name ${name} is ambiguous.`,
    'Narrow the filter so that each name matches only one user.',
  );

const noBase = (dn: string, step: 'base' | 'groups' = 'base', cause?: unknown): SourceFailure =>
  new SourceFailure(
    step,
    'settings',
    `${dn} does not exist in the directory, or the bind DN may not read it.`,
    'Check the spelling of the DN, and what the bind DN may read.',
    { cause },
  );

function rethrow(error: unknown, dn: string, step: 'base' | 'groups' = 'base'): never {
  const isMissing = [NO_SUCH_OBJECT, INVALID_DN, NO_RIGHTS].includes(codeOf(error) ?? 0);
  throw isMissing ? noBase(dn, step, error) : requestFailure(error);
}

/**
 * Builds the error for an LDAP request that failed because the connection broke, or for a reason that the settings do
 * not explain.
 */
const requestFailure = (error: unknown): SourceFailure =>
  new SourceFailure(
    'connect',
    'away',
    `The request to the directory failed: ${messageOf(error).split('\n')[0]}.`,
    'Try again. If the error persists, check the log of the LDAP server.',
    { cause: error },
  );
