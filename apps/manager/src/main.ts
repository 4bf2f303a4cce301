#!/usr/bin/env node
import 'reflect-metadata';
import {
  type ManagerConfig,
  processEnvironment,
  readManagerConfig,
  readPairOrder,
  withPairDatabase,
  VERSION,
} from '#libs/config';
import { DomainError, messageOf } from '#libs/errors';
import { trimMemoryRegularly } from '#libs/memory';
import { tuneHeap } from './heap-settings.js';

const USAGE = `directorate-manager: runs and maintains the manager of a Directorate cluster

  directorate-manager setup             set up this host as a manager, or change its setup; see setup --help
  directorate-manager doctor            check everything that the manager depends on, and show how to fix problems
  directorate-manager diagnosis [FILE]  write a report for remote troubleshooting, without secrets
  directorate-manager backup FILE       write the database, certificates, keys and settings to one file
  directorate-manager restore FILE      replace the current state with a backup; --undo reverts that
  directorate-manager recover KIT       rebuild the whole cluster on this empty host, from its recovery kit
  directorate-manager serve             run the manager until SIGTERM; --with-init runs init first
  directorate-manager init              create or update the certificates, tables and first admin; --with-backup
                                        makes a backup before upgrading the tables of an earlier release
  directorate-manager token NAME        create a token with all scopes, for a program on this host
  directorate-manager --version         print the version
`;

const ownConfig = (): ManagerConfig => withPairDatabase(readManagerConfig(processEnvironment()));

/** Each command imports only the modules that it needs. */
async function main(verb: string | undefined, args: readonly string[]): Promise<number> {
  // The other commands print their own help. Without this check, `serve`, `init` and `token` would ignore `--help` and
  // run, or would treat it as a name.
  const asksForHelp = args.includes('--help') || args.includes('-h');
  if (asksForHelp && (verb === 'serve' || verb === 'init' || verb === 'token')) return print(USAGE.trimEnd());
  switch (verb) {
    case 'serve': {
      tuneHeap();
      trimMemoryRegularly();
      await startWatchdog();
      const { awaitTurn } = await import('./pair-turn.js');
      const config = await awaitTurn(readManagerConfig(processEnvironment()), loadForServing);
      const { withConnectionRetries } = await import('./platform/database/slow-start.js');
      await withConnectionRetries(async () => {
        // Running init as a separate process would make the start 50% slower.
        if (args.includes('--with-init')) await makeReady(args);
        const { serve } = await import('./serve.js');
        await serve(config);
      });
      return STAYS;
    }
    case 'init': {
      return makeReady(args);
    }
    case 'token': {
      const { token } = await import('./init/token.js');
      return print(JSON.stringify(await asManager((config) => token(config, args[0] ?? '', new Date()))));
    }
    case 'setup': {
      const { runSetup } = await import('./setup/run-setup.js');
      return runSetup(args);
    }
    case 'doctor': {
      const { runDoctor } = await import('./doctor/run-doctor.js');
      return runDoctor(args);
    }
    case 'diagnosis': {
      const { runDiagnosis } = await import('./doctor/run-diagnosis.js');
      return runDiagnosis(args);
    }
    case 'backup': {
      const { runBackup } = await import('./manager-backup/run-backup.js');
      return runBackup(args);
    }
    case 'restore': {
      const { runRestore } = await import('./manager-backup/run-backup.js');
      return runRestore(args);
    }
    case 'recover': {
      const { runRecover } = await import('./cluster-recovery/run-recover.js');
      return runRecover(args);
    }
    case 'version':
    case '--version':
    case '-V':
    case '-v':
      return print(VERSION);
    case 'help':
    case '--help':
    case '-h':
      return print(USAGE.trimEnd());
    default:
      process.stderr.write(`${verb === undefined ? '' : `There is no command "${verb}".\n\n`}${USAGE}`);
      return 2;
  }
}

/** A standby loads all code of the start in advance, because clients wait for that start after a failover. */
const loadForServing = (): Promise<unknown> =>
  Promise.all([
    import('./platform/database/slow-start.js'),
    import('./manager-backup/before-upgrade.js'),
    import('./installation/site.js'),
    import('./init/init.js'),
    import('./serve.js'),
  ]);

async function startWatchdog(): Promise<void> {
  const { startServiceWatchdog } = await import('#libs/installation');
  try {
    startServiceWatchdog();
  } catch (error) {
    process.stderr.write(`systemd will not restart this manager if it hangs: ${messageOf(error)}\n`);
  }
}

async function makeReady(args: readonly string[]): Promise<number> {
  if (readPairOrder(ownConfig().stateDir)?.mode === 'standby') {
    process.stderr.write(
      'This manager is on standby; the active manager keeps the certificates and tables up to date.\n',
    );
    return 0;
  }
  const { init } = await import('./init/init.js');
  if (args.includes('--with-backup')) await backUpFirst();
  return print(JSON.stringify(await asManager((config) => init(config, new Date()))));
}

/** Backs up the previous release's data before migrations change its tables. */
async function backUpFirst(): Promise<void> {
  const [{ backUpBeforeUpgrade }, { installedSite }] = await Promise.all([
    import('./manager-backup/before-upgrade.js'),
    import('./installation/site.js'),
  ]);
  const written = await backUpBeforeUpgrade(installedSite(), ownConfig());
  if (written !== null) process.stderr.write(`Backup from before the upgrade: ${written.file}\n`);
}

/** Returned by `main` instead of an exit code when the process keeps running. */
const STAYS = -1;

/**
 * Runs `work` as the manager's user when started by root, so that new files have the right owner and PostgreSQL accepts
 * the login.
 */
async function asManager<T>(work: (config: ManagerConfig) => Promise<T>): Promise<T> {
  const { asOwnerOf, ownerOf } = await import('#libs/installation');
  const config = ownConfig();
  const owner = await ownerOf(config.stateDir).catch(() => null);
  return owner === null ? work(config) : asOwnerOf(owner, () => work(config));
}

function print(line: string): number {
  process.stdout.write(`${line}\n`);
  return 0;
}

main(process.argv[2], process.argv.slice(3)).then(
  (code) => {
    if (code !== STAYS) process.exitCode = code;
  },
  (error: unknown) => {
    const hint = error instanceof DomainError ? error.hint : undefined;
    process.stderr.write(`${messageOf(error)}\n${hint === undefined ? '' : `${hint}\n`}`);
    const isMisused = error instanceof TypeError && 'code' in error && String(error.code).startsWith('ERR_PARSE_ARGS');
    process.exit(isMisused ? 2 : 1);
  },
);
