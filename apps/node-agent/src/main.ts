#!/usr/bin/env node
import { parseArgs } from 'node:util';
import { processEnvironment, readAgentConfig, VERSION } from '#libs/config';
import { messageOf } from '#libs/errors';
import { createLinuxHost, isUnitRestarting, raiseThreads, startServiceWatchdog } from '#libs/host';
import { findingText } from '#libs/installation';
import { trimMemoryRegularly } from '#libs/memory';
import { keptAt } from '#libs/storage';
import { requestToJoin } from './cli/ask.js';
import { examineNode } from './cli/doctor/doctor.js';
import { examineForHosting } from './cli/doctor/hosting-checks.js';
import { importPages } from './cli/import-pages.js';
import { leave } from './cli/leave.js';
import { manageAlone } from './cli/manage-alone.js';
import { prepareShutdown } from './cli/prepare-shutdown.js';
import { refusalOf } from './cli/refusal.js';
import { setup } from './cli/setup.js';
import { status } from './cli/status.js';
import { backUpNode, restoreFiles } from './cli/store-backups.js';
import { takeOver } from './cli/take-over.js';
import { upgradePostgresql } from './cli/upgrade-postgresql.js';
import { voteAlone } from './cli/vote-alone.js';
import { composeAgent } from './compose.js';
import { systemClock } from './shared/clock.js';
import { Log } from './shared/log.js';

const USAGE = `directorate-agent ${VERSION}: the node agent of a Directorate cluster

  directorate-agent run                 run the agent until SIGTERM; the kernel keeps handling traffic afterwards;
                                        SIGUSR2 stops it for a restart, so that its writer roles stay here
  directorate-agent setup [--json]      create a join key for this server
  directorate-agent ask MANAGERS --fingerprint SHA256 --token TOKEN
                                        request to join; the panel shows the full command under Nodes
  directorate-agent status [--json]     show this server's membership and status
  directorate-agent doctor [--json]     check everything that the agent needs, and show how to fix problems
  directorate-agent doctor --hosting    check whether this server could host sites: kernel, ports and packages
  directorate-agent take-over           make this server replace the node whose disk it has
  directorate-agent vote-alone [--other-is-off]
                                        keep writer roles running here when the other voters are switched off
  directorate-agent manage-alone [--other-is-off]
                                        become the only manager when a pair's other server and arbiter are lost
  directorate-agent upgrade-postgresql  move a manager pair's database to the newest installed PostgreSQL
  directorate-agent backup [--new-repository] [--resume]
                                        back up this server's stores and databases now; --new-repository: accept a new
                                        disk or destination; --resume: also back up a store that was recreated
  directorate-agent restore SITE|--all [--day 2026-12-20|--backup NAME] [--replace]
                                        restore a site's files from a backup; --replace: replace its current pages
  directorate-agent import SITE SOURCE [--from DIRECTORY] [--encoding NAME]
                                        import a site's files from another hosting panel (directory or archive);
                                        --encoding: of the names in a ZIP archive, such as cp850
  directorate-agent leave [--now]       leave the cluster: the manager removes this server from its services, then the
                                        agent undoes the cluster's changes here; --now: without asking the manager
  directorate-agent prepare-shutdown    drain this server and hand its work over; systemd runs this at shutdown

Settings come from the environment: DIRECTORATE_AGENT_DIR, _ADDRESSES, _PORT, _PAGE_PORT, _DEVICE, _ROLES,
_SERVICES_DIR, _HOSTED_DATA, _SOCKET, _BACKUP_TO and DIRECTORATE_LOG_LEVEL. The page "Configuration" of the manual
has more; the manager serves it at /manual/.
`;

/** How many positional arguments each command accepts. Commands that are not listed accept none. */
const WORDS: Readonly<Record<string, number>> = { ask: 1, import: 2, restore: 1 };

async function main(args: readonly string[]): Promise<number> {
  if (['version', '-V', '-v'].includes(args[0] ?? '')) return print(`${VERSION}\n`);
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      json: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
      version: { type: 'boolean' },
      fingerprint: { type: 'string' },
      token: { type: 'string' },
      now: { type: 'boolean' },
      from: { type: 'string' },
      encoding: { type: 'string' },
      day: { type: 'string' },
      backup: { type: 'string' },
      replace: { type: 'boolean' },
      'other-is-off': { type: 'boolean' },
      'new-repository': { type: 'boolean' },
      resume: { type: 'boolean' },
      all: { type: 'boolean' },
      hosting: { type: 'boolean' },
    },
  });
  const [command = '', ...rest] = positionals;
  if (values.version === true) return print(`${VERSION}\n`);
  if (values.help === true || command === 'help') return print(USAGE);
  const isKnown = [
    'run',
    'setup',
    'ask',
    'status',
    'doctor',
    'take-over',
    'vote-alone',
    'manage-alone',
    'upgrade-postgresql',
    'leave',
    'import',
    'backup',
    'restore',
    'prepare-shutdown',
  ].includes(command);
  const tooMany = rest.slice(WORDS[command] ?? 0);
  if (!isKnown || tooMany.length > 0) {
    const wrong = isKnown ? `${command} does not accept "${tooMany.join(' ')}"` : `there is no command "${command}"`;
    process.stderr.write(`${command === '' ? '' : `directorate-agent: ${wrong}\n\n`}${USAGE}`);
    return 2;
  }
  const config = readAgentConfig(processEnvironment());
  const log = new Log(config.logLevel, (line) => process.stderr.write(line), () => systemClock.now()); // prettier-ignore
  const asJson = values.json === true;
  if (command === 'setup') return print(await setup(config, systemClock, asJson));
  if (command === 'ask') {
    const { fingerprint, token } = values;
    return print(await requestToJoin(config, systemClock, { managers: rest[0], fingerprint, token }));
  }
  if (command === 'status') return print(await status(config, log, asJson));
  if (command === 'vote-alone') return print(await voteAlone(config, values['other-is-off'] === true));
  if (command === 'manage-alone')
    return print(await manageAlone(config, systemClock, log, values['other-is-off'] === true));
  if (command === 'upgrade-postgresql') return print(await upgradePostgresql(config));
  if (command === 'backup') {
    const consent = { newRepository: values['new-repository'] === true, resume: values.resume === true };
    return print(await backUpNode({ config, clock: systemClock, log, rootOf: keptAt }, consent));
  }
  if (command === 'restore') {
    const asked = {
      site: rest[0],
      all: values.all === true,
      day: values.day,
      backup: values.backup,
      replaces: values.replace === true,
    };
    return print(await restoreFiles({ config, clock: systemClock, log, rootOf: keptAt }, asked));
  }
  if (command === 'import')
    return print(
      await importPages(config, systemClock, log, { words: rest, from: values.from, encoding: values.encoding }),
    );
  const host = createLinuxHost(config.ipvsDriver);
  if (command === 'doctor') {
    const findings =
      values.hosting === true
        ? await examineForHosting(config, host)
        : await examineNode({ config, host, clock: systemClock, log });
    const isHealthy = findings.every(({ state }) => state !== 'fault');
    print(asJson ? `${JSON.stringify({ isHealthy, findings })}\n` : `${findings.map(findingText).join('\n')}\n`);
    return isHealthy ? 0 : 1;
  }
  if (command === 'prepare-shutdown') return print(await prepareShutdown(config, host.commands));
  if (command === 'take-over') return print(await takeOver(config, host, systemClock, log));
  if (command === 'leave') {
    const printProgress = (line: string): boolean => process.stderr.write(`${line}\n`);
    return print(
      await leave({ config, host, clock: systemClock, log, now: values.now === true, print: printProgress }),
    );
  }
  // An error in one part must not stop the others, so it is logged and the loops continue.
  process.on('unhandledRejection', (reason) => log.error('unhandled rejection', { error: messageOf(reason) }));
  process.on('uncaughtException', (error) => log.error('uncaught exception', { error: error.stack ?? error.message }));
  try {
    startServiceWatchdog();
  } catch (error) {
    log.warn('systemd will not restart this agent if it hangs', { error: messageOf(error) });
  }
  await raiseThreads().catch((error: unknown) =>
    log.warn('on a busy node, this agent may renew its leases too late', { error: messageOf(error) }),
  );
  const agent = await composeAgent({ config, host, clock: systemClock, log, random: Math.random });
  const stopped = new Promise<NodeJS.Signals>((resolve) => {
    process.once('SIGTERM', resolve);
    process.once('SIGINT', resolve);
    process.on('SIGUSR2', resolve);
  });
  await agent.start();
  trimMemoryRegularly();
  const signal = await stopped;
  const isRestart = signal === 'SIGUSR2' || (await isUnitRestarting('directorate-agent.service', host));
  log.info('stopping', { signal, isRestart });
  await agent.stop({ isRestart });
  return 0;
}

function print(text: string): number {
  process.stdout.write(text);
  return 0;
}

main(process.argv.slice(2)).then(
  (code) => {
    // Output to a pipe may still be buffered, so let the process exit naturally, and force the exit only if something
    // hangs.
    process.exitCode = code;
    setTimeout(() => process.exit(code), 2000).unref();
  },
  (error: unknown) => {
    const command = process.argv.slice(2).find((word) => !word.startsWith('-')) ?? '';
    const { status: code, text } = refusalOf(command, error, process.getuid?.() === 0);
    process.stderr.write(`directorate-agent: ${text}\n`);
    process.exit(code);
  },
);
