/** Runs the scenario, inside the namespaces that `run.ts` has made. */
import { prepare } from '../../lab/src/install/grounds.js';
import { describeMemory } from '../../lab/src/install/memory.js';
import { sleep } from '../../lab/src/checks/expect.js';
import { say, UnitRunner } from '../units/runner.js';
import { readOptions, SCENARIO } from './options.js';
import { addOwnerTools } from './owner-tools.js';
import { NEW_ADDRESS, RentedServer } from './rented-server.js';
import { addDns, addMail, addSftp, addSms, type Check } from './services.js';
import { expectRefusedSetup, hostWordpress, setUp } from './setup.js';

/** V8 returns the memory of a busy phase only after a while without work. */
const SETTLING_MS = 90_000;
const { packages, isKept, ...wanted } = readOptions(process.argv.slice(2));

async function runScenario(): Promise<void> {
  const grounds = await prepare({ suite: 'trixie', packages }, say);
  say('Command 1: install the packages');
  const server = await RentedServer.rent(grounds, wanted);
  say('Try the setup while things are in its way');
  await expectRefusedSetup(server);
  say('Command 2: set the server up');
  say(`\n${await setUp(server)}`);

  const checks = new Map<string, Check>();
  const offer = async (what: string, add: (server: RentedServer) => Promise<Check>): Promise<void> => {
    const check = await add(server);
    await server.until(what, check);
    checks.set(what, check);
    say(`  ${what} works`);
  };
  const checkAll = async (): Promise<void> => {
    for (const [what, check] of checks) await server.until(what, check);
    await server.untilHealthy();
  };
  say('Command 3: add a site with WordPress');
  await offer('WordPress', hostWordpress);
  await sleep(SETTLING_MS);
  say(`Idle, without PHP and MariaDB, ${await describeMemory(server.machine)}`);

  say('Add the other services, without naming an address');
  for (const [what, add] of Object.entries({ SFTP: addSftp, DNS: addDns, mail: addMail, SMS: addSms }))
    await offer(what, add);
  say('Run the setup again');
  await setUp(server);
  say('Reboot');
  await server.reboot();
  await checkAll();
  await sleep(SETTLING_MS);
  say(`Idle, with mail and all other services, ${await describeMemory(server.machine)}`);

  say('Add Adminer and webmail');
  await offer('each tool of an owner', addOwnerTools);

  say('Boot with another address');
  await server.bootAt(NEW_ADDRESS);
  await server.machine.run(`directorate-setup --hosting --quorum-ip ${NEW_ADDRESS}`);
  await checkAll();
}

const runner = new UnitRunner('one-address');
await runner.run(SCENARIO, runScenario);
const status = runner.printSummary();
if (isKept) say('The server keeps running until Ctrl-C.');
else process.exit(status);
