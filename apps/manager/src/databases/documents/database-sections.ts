import type { EntityManager } from 'typeorm';
import type { DatabaseServer, DatabaseSocket, DocumentSections, ServedSite } from '#libs/contracts';
import type { SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { listMovingAddresses } from '../../sites/documents/moving-addresses.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { listHeldSiteIds, readRecoveries } from '../../node-recovery/model/recovery.js';
import { readRecentPurges } from '../model/claims.js';
import { type DatabaseServiceEntity, nodeIdsOf, readDatabaseServices } from '../model/database-service.entity.js';
import { isToolLogin, nameToolLogin } from '../model/tool-logins.js';
import { readWebmailErasures, WEBMAIL_ERASURES_SINCE } from '../model/webmail-erasures.js';
import { chooseServerAddress, findAddress } from './server-address.js';
import type { SiteAccounts } from './site-accounts.js';
import { readWebmailAccount } from './tool-accounts.js';

type Accounts = Pick<DatabaseServer, 'databases' | 'users' | 'purgedIds'>;

/** Reads the sections `databaseServers` and `databaseSockets` of all nodes. */
export async function readDatabaseSections(
  tx: EntityManager,
  context: SectionContext,
  siteAccounts: SiteAccounts,
  cipher: SecretCipher,
): Promise<ReadonlyMap<string, DocumentSections>> {
  const services = await readDatabaseServices(tx);
  if (services.length === 0) return new Map();
  const accounts = await siteAccounts.read(tx);
  const purges = await readRecentPurges(tx);
  const webmail = await readWebmailAccount(tx, cipher);
  const heldIds = listHeldSiteIds(await readRecoveries(tx));
  const accountsOf = (id: string): Accounts => {
    let { databases = [], users = [] } = accounts.get(id) ?? {};
    // A recovery skips a database in which an owner has meanwhile created a table.
    if (heldIds.size > 0)
      users = users.map((user) =>
        heldIds.has(user.siteId) && isToolLogin(user.name) ? { ...user, isLocked: true } : user,
      );
    if (webmail?.database.siteId === id)
      [databases, users] = [databases.concat(webmail.database), users.concat(webmail.user)];
    return { databases, users, purgedIds: purges.filter(({ serviceId }) => serviceId === id).map((purge) => purge.id) };
  };
  const erasures = await readWebmailErasures(tx);
  const erasuresOf = (id: string, { messages }: ViewedMachine): Pick<DatabaseServer, 'webmail'> =>
    id === services[0]?.id && erasures.length > 0 && messages >= WEBMAIL_ERASURES_SINCE
      ? { webmail: { database: nameToolLogin('webmail', id), erasures } }
      : {};
  const moving = listMovingAddresses(context);
  const machines = context.machines.map((machine) => ({
    ...machine,
    // A link-local address cannot be used without naming an interface.
    addresses: machine.addresses.filter(({ address }) => !moving.has(address) && !/^fe[89ab].:/i.test(address)),
  }));
  const cluster = { ...context, machines };
  return new Map(
    machines.map((machine): [string, DocumentSections] => {
      const servers = services
        .filter(({ spec }) => nodeIdsOf(spec).includes(machine.id))
        .map((service) => ({
          ...describeServer(service, machine, cluster),
          ...accountsOf(service.id),
          ...erasuresOf(service.id, machine),
        }));
      const sockets = isAppServer(machine)
        ? services.flatMap((service) => describeSocket(service, machine, cluster))
        : [];
      return [
        machine.id,
        {
          ...(servers.length === 0 ? {} : { databaseServers: servers }),
          ...(sockets.length === 0 ? {} : { databaseSockets: sockets }),
        },
      ];
    }),
  );
}

/** Reads which service `localhost` means for each of these sites. */
export async function readSiteServices(
  tx: EntityManager,
  sites: readonly SiteEntity[],
): Promise<Map<string, Pick<ServedSite, 'databaseServiceId'>>> {
  const rows = await rowsOf<{ site_id: string; service_id: string }>(
    tx,
    `SELECT site_id, spec ->> 'service' AS service_id FROM site_object WHERE kind = 'database' AND site_id = ANY ($1) ORDER BY id`,
    [sites.map(({ id }) => id)],
  );
  return new Map(rows.map((row) => [row.site_id, { databaseServiceId: row.service_id }]));
}

const isAppServer = ({ roles }: ViewedMachine): boolean => roles.includes('app-server');

function describeServer(
  { id, name, spec }: DatabaseServiceEntity,
  machine: ViewedMachine,
  { machines }: SectionContext,
): Omit<DatabaseServer, keyof Accounts> {
  const { address, port, memoryMegabytes, external, founderId, acceptsDataLoss } = spec;
  const own = machines.filter((one) => nodeIdsOf(spec).includes(one.id));
  const clients = [...own, ...machines.filter(isAppServer)].flatMap(({ addresses }) =>
    addresses.map((one) => one.address),
  );
  const clientAddresses = [...new Set([...clients, ...(address === null ? [] : [address])])];
  const server = { id, name, port, memoryMegabytes, external, clientAddresses };
  if (address === null) return { ...server, pair: null };
  const [partner = null] = own
    .filter((one) => one.id !== machine.id)
    .flatMap((one) => findAddress(one, [address]).map((at) => ({ machineId: one.id, name: one.name, address: at })));
  return { ...server, pair: { isFounder: founderId === machine.id, acceptsDataLoss, partner } };
}

function describeSocket(
  { id, spec }: DatabaseServiceEntity,
  client: ViewedMachine,
  context: SectionContext,
): DatabaseSocket[] {
  const fixed = spec.external?.host ?? spec.address;
  const hosts =
    fixed === null
      ? context.machines.flatMap((one) => (one.id === spec.nodeId ? chooseServerAddress(one, client, context) : []))
      : [fixed];
  const isManaged = spec.external === null;
  const isProbed = isManaged && !nodeIdsOf(spec).includes(client.id);
  const flags = { ...(isManaged && { isManaged }), ...(isProbed && { isProbed }) };
  return hosts.map((host) => ({ serviceId: id, host, port: spec.port, ...flags }));
}
