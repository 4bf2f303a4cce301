import { Command, Option } from 'commander';
import { VERSION } from '#libs/config';
import { addAccounts } from './commands/accounts/accounts.js';
import { addPlans } from './commands/accounts/plans.js';
import { addAddressProviders } from './commands/load-balancing/address-providers.js';
import { addAddresses } from './commands/load-balancing/addresses.js';
import { addAlarms } from './commands/monitoring/alarms.js';
import { addApply } from './commands/changes/apply.js';
import { addAudit } from './commands/access/audit.js';
import { addCatalogue } from './commands/load-balancing/catalogue.js';
import { addChangeSets } from './commands/changes/change-sets.js';
import { addHighAvailability } from './commands/high-availability/ha.js';
import { addManagerPair } from './commands/redundancy/manager-pair.js';
import { addCluster } from './commands/nodes/cluster.js';
import { addOverlay } from './commands/nodes/overlay.js';
import { addCommands } from './commands/monitoring/commands.js';
import { addDirectorSettings } from './commands/load-balancing/director-settings.js';
import { addRedundancy } from './commands/redundancy/redundancy.js';
import { addDirectors } from './commands/load-balancing/directors.js';
import { addDrains } from './commands/load-balancing/drains.js';
import { addEvents } from './commands/monitoring/events.js';
import { addHealth } from './commands/monitoring/health.js';
import { addHelpers } from './commands/helpers.js';
import { addLogin } from './commands/access/login.js';
import { addImports } from './commands/load-balancing/imports.js';
import { addManager } from './commands/administration/manager.js';
import { addFirewall } from './commands/nodes/firewall.js';
import { addMaintenance } from './commands/nodes/maintenance.js';
import { addNodes } from './commands/nodes/nodes.js';
import { addOperations } from './commands/changes/operations.js';
import { addPolicies } from './commands/load-balancing/policies.js';
import { addRealServers } from './commands/load-balancing/real-servers.js';
import { addRolling } from './commands/redundancy/rolling.js';
import { addDatabases } from './commands/databases/databases.js';
import { addFiles } from './commands/sites/files/files.js';
import { addDns } from './commands/dns/dns.js';
import { addMail } from './commands/mail/mail.js';
import { addBackups } from './commands/backups/cluster-backups.js';
import { addSites } from './commands/sites/sites.js';
import { addSms } from './commands/sms/sms.js';
import { addRedundancyGroups } from './commands/redundancy/groups.js';
import { addTrustedProxies } from './commands/sites/trusted-proxies.js';
import { addCertificateAuthorities, addServiceDomains } from './commands/https/https.js';
import { addStores } from './commands/storage/stores.js';
import { addStatistics } from './commands/monitoring/statistics.js';
import { addRevisions } from './commands/changes/revisions.js';
import { addConnections } from './commands/load-balancing/service-diagnostics.js';
import { addTokens } from './commands/access/tokens.js';
import { addUsers } from './commands/access/users.js';
import { addVirtualServices } from './commands/load-balancing/virtual-services.js';
import { addWebhooks } from './commands/monitoring/webhooks.js';
import { EXIT_MEANINGS } from './exit-codes.js';
import { renderExamples } from './help/find-examples.js';
import { FORMATS } from './output/printer.js';
import { Session, type CliWorld, type GlobalOptions, type SessionOf } from './session.js';
import { addVerbAliases } from './verbs.js';

const HELP_FOOTER = `
Exit status:
${EXIT_MEANINGS.map(([status, meaning]) => `  ${status}  ${meaning}`).join('\n')}

Environment:
  DIRECTORATE_URL, DIRECTORATE_TOKEN and DIRECTORATE_CA_FILE set --url, --token and --ca-file.
  Without them, the values of the last login are used.`;

/** Defines all commands. Nothing runs until the returned program parses its arguments. */
export function buildCli(world: CliWorld): Command {
  const program = new Command('directorate')
    .description('Manages a Directorate cluster through its public API.')
    .version(VERSION)
    .addOption(
      new Option('-o, --output <format>', 'output format; wide shows every field and step')
        .choices(FORMATS)
        .default('table'),
    )
    .option('--url <url>', 'manager URL: https://HOST:7443, http://127.0.0.1:8080 or unix:/path')
    .option('--token <secret>', 'bearer token (prefer DIRECTORATE_TOKEN, which does not appear in the process list)')
    .option('--ca-file <file>', 'CA certificate of the cluster')
    .option('--curl', 'print the requests as curl commands; changes are not sent')
    .addHelpText('after', HELP_FOOTER)
    .addHelpText('afterAll', ({ command }) => renderExamples(command))
    .configureOutput({ writeOut: world.streams.out, writeErr: world.streams.err })
    .exitOverride();
  const sessionOf: SessionOf = (command) =>
    new Session(command.optsWithGlobals<GlobalOptions>(), world.environment, world.streams, world.sleep);

  program.commandsGroup('Getting started:');
  addLogin(program, sessionOf, world.prompt);
  addHealth(program, sessionOf);

  program.commandsGroup('Cluster and nodes:');
  addCluster(program, sessionOf);
  addOverlay(program, sessionOf);
  addManager(program, sessionOf);
  addNodes(program, sessionOf);
  addMaintenance(program, sessionOf);
  addFirewall(program, sessionOf, world.prompt);
  addRolling(program, sessionOf);
  addCommands(program, sessionOf);

  program.commandsGroup('Load balancing:');
  addVirtualServices(program, sessionOf);
  addRealServers(program, sessionOf);
  addAddresses(program, sessionOf);
  addAddressProviders(program, sessionOf, world.prompt);
  addDrains(program, sessionOf);
  addPolicies(program, sessionOf);
  addCatalogue(program, sessionOf);
  addDirectorSettings(program, sessionOf);
  addConnections(program, sessionOf);
  addImports(program, sessionOf);

  program.commandsGroup('High availability:');
  addHighAvailability(program, sessionOf);
  addDirectors(program, sessionOf);
  addRedundancy(program, sessionOf, world.prompt);
  addRedundancyGroups(program, sessionOf);
  addManagerPair(program, sessionOf);

  program.commandsGroup('Web hosting:');
  addSites(program, sessionOf, world.prompt);
  addFiles(program, sessionOf);
  addDatabases(program, sessionOf, world.prompt);
  addMail(program, sessionOf, world.prompt);
  addDns(program, sessionOf, world.prompt);
  addBackups(program, sessionOf, world.prompt);
  addAccounts(program, sessionOf, world.prompt);
  addPlans(program, sessionOf, world.prompt);
  addStores(program, sessionOf);
  addCertificateAuthorities(program, sessionOf, world.prompt);
  addServiceDomains(program, sessionOf, world.prompt);
  addTrustedProxies(program, sessionOf, world.prompt);

  program.commandsGroup('SMS:');
  addSms(program, sessionOf, world.prompt);

  program.commandsGroup('Configuration changes:');
  addApply(program, sessionOf, world);
  addChangeSets(program, sessionOf);
  addRevisions(program, sessionOf);
  addOperations(program, sessionOf);

  program.commandsGroup('Monitoring:');
  addAlarms(program, sessionOf, world.prompt);
  addEvents(program, sessionOf);
  addStatistics(program, sessionOf);
  addWebhooks(program, sessionOf);

  program.commandsGroup('Access control:');
  addUsers(program, sessionOf, world.prompt);
  addTokens(program, sessionOf);
  addAudit(program, sessionOf);

  program.commandsGroup('Other:');
  addHelpers(program, world.streams);
  program.helpCommand(true);

  addVerbAliases(program);
  return program;
}
