import type { CommandPayload, MachineReport } from '#libs/contracts';
import { SITES_FOLDER } from '#libs/sites';
import type { CommandContext } from '../commands/command-handlers.js';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { type Needs, neededIf } from '../machine/missing-packages.js';
import { composeDatabases, type DatabasesDependencies } from './compose-databases.js';
import { SiteDumps } from './transfers/site-dumps.js';
import { removeLeftoverDumps, removeUnfinishedDumps } from './transfers/temporary-dumps.js';

const CLIENT: Needs = { 'mariadb-dump': 'mariadb-client' };
const SERVER: Needs = { mariadbd: 'mariadb-server' };
export const DATABASE_NEEDS: Needs = { ...SERVER, ...CLIENT };
const PAIR: Needs = { 'mariadb-backup': 'mariadb-backup' };

/** The MariaDB servers of this node, and the sockets through which its sites reach those of the cluster. */
export function databasesFeature(context: FeatureContext, { backups }: DatabasesDependencies) {
  const { config, host, document, clock, log, random } = context;
  const databases = composeDatabases({
    backups,
    config,
    commands: host.commands,
    bootId: context.bootId,
    clock,
    log,
    random,
    onService: context.onService,
    effects: context.effects,
    onChange: context.wakeReporter,
  });
  const { part, transfers } = databases;
  const siteDumps = new SiteDumps({ sites: () => document()?.sections?.sites?.served ?? [], www: SITES_FOLDER, clock });
  const report = (
    order: CommandPayload<'database.dump'>,
    receiptId: string,
    command: CommandContext,
  ): Promise<object> => {
    // The server may take minutes to start, and may need a new document for that.
    command.releaseJob?.();
    return transfers.reportInterrupted(order.serviceId, [order.database], receiptId);
  };
  return {
    load: () =>
      Promise.all([part.load(), removeLeftoverDumps(config.databasesDir), removeUnfinishedDumps(config.importsDir)]),
    stop: { afterRoles: () => part.stop() },
    parts: [part],
    roleDrivers: { database: part.driver },
    commands: {
      'database.dump': (order) => transfers.dump(order),
      'database.import': (order, command) =>
        command.wasInterrupted === true
          ? report(order, command.commandId, command)
          : transfers.import(order, command.commandId),
      'database.site-dump': (order, { wasInterrupted }) =>
        wasInterrupted === true ? siteDumps.settle(order) : siteDumps.transfer(order),
      'database.guard-import': (order, command) =>
        command.wasInterrupted === true
          ? report(order, order.guardId, command).then(() => ({ isImported: true }))
          : transfers.guard(order),
    },
    programs: () => part.programs(),
    packages: ({ databaseServers = [], databaseSockets = [] }) => ({
      // App servers write and load the dumps of owners.
      ...neededIf(databaseServers.length + databaseSockets.length > 0, CLIENT),
      ...neededIf(
        databaseServers.some(({ external }) => external === null),
        SERVER,
      ),
      ...neededIf(
        databaseServers.some(({ pair }) => pair !== null),
        PAIR,
      ),
    }),
    packageSets: { database: () => DATABASE_NEEDS, 'database-pair': () => PAIR },
    // Version 10.11.18 also enables the socket, which starts the service for anyone who connects to port 3306.
    unwantedUnits: { 'mariadb-server': ['mariadb.service', 'mariadb.socket'] },
    report: ({ document: reported }): Pick<MachineReport, 'databaseServers' | 'databaseSockets'> => ({
      ...(reported?.sections?.databaseServers === undefined ? {} : databases.report()),
      ...part.probes.report(),
    }),
    exports: databases,
  } satisfies Feature;
}
