import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import {
  asChange,
  type ChangeOptions,
  changeQuery,
  idempotent,
  isAwaited,
  reportChange,
  secondsOf,
} from '../../change.js';
import { EXIT, OperationFailed } from '../../exit-codes.js';
import { type Column, safeText } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { type DestinationOptions, readDestination, withDestinationOptions } from './destination-options.js';
import { saveKit } from './kit-file.js';
import { addScheduleVerbs, addSiteBackupVerbs } from './site-backups.js';
import { addVerifyBackups } from './verify-backups.js';

type View = Schemas['BackupDestinationView'];

const PATH = '/api/v1/backup-destination';
const ANY_REVISION = { 'If-Match': '*' };
/** The manager answers when the last node has tested the destination. */
const TEST_TIMEOUT_MS = 15 * 60_000;
const RUN_TIMEOUT_SECONDS = 86_400;
const POLL_MS = 1000;

const COLUMNS: readonly Column<Schemas['BackupCoverageView']>[] = [
  { heading: 'KIND', cell: ({ kind }) => kind },
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'NODE', cell: ({ nodeName }) => nodeName },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'LAST BACKUP', cell: ({ backedUpAt }) => backedUpAt },
  { heading: 'DETAIL', cell: ({ detail }) => detail },
];

/** Adds `backups`. */
export function addBackups(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const backups = program.command('backups').description('back up the cluster, and restore sites');
  backups
    .command('status')
    .description('show the destination, and the last backup of the manager and of each store and database service')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET(PATH));
      session.printer.note(body.isEnabled ? `Backups go to ${body.place}.` : "The cluster's backups are disabled.");
      session.printer.table(body, body.coverage, COLUMNS);
      printAdvice(session, body);
    });
  backups
    .command('kit <file>')
    .description('save the recovery kit, which opens all backups; "-" prints it')
    .action((file: string, _options: unknown, command: Command) => saveKit(sessionOf(command), file));
  backups
    .command('run')
    .description('back up the manager and every store and database service now')
    .option('--no-manager', 'leave out the manager')
    .option('--wait [seconds]', 'wait for the backups to finish (default timeout: one day)')
    .action((options: ChangeOptions & { manager: boolean }, command: Command) =>
      runBackups(sessionOf(command), options),
    );
  addVerifyBackups(backups, sessionOf);
  backups.commandsGroup('One site:');
  addSiteBackupVerbs(backups, sessionOf);
  backups.commandsGroup('Destination and schedule:');
  addDestinationCommands(backups, sessionOf, prompt);
  const schedules = backups.command('schedules').description('set when backups are made, and how long they are kept');
  addScheduleVerbs(schedules, sessionOf, prompt);
}

function addDestinationCommands(backups: Command, sessionOf: SessionOf, prompt: Prompt): void {
  asChange(withDestinationOptions(backups.command('enable')))
    .description('test a destination, and send all backups there')
    .action(async (place: string | undefined, options: DestinationOptions & ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const body = await readDestination(place, options, prompt);
      if (options.dryRun !== true) session.printer.note('Testing the destination from each node.');
      const params = { header: ANY_REVISION, query: changeQuery(options) };
      const answer = unwrap(await session.withTimeout(TEST_TIMEOUT_MS).PUT(PATH, { params, body })).body;
      if ((await reportChange(session, answer, options)) && answer.object) printAdvice(session, answer.object);
    });
  withDestinationOptions(backups.command('test'))
    .description('test a destination without saving it')
    .action(async (place: string | undefined, options: DestinationOptions, command: Command) => {
      const session = sessionOf(command);
      const request = { body: await readDestination(place, options, prompt) };
      const { body } = unwrap(await session.withTimeout(TEST_TIMEOUT_MS).POST(`${PATH}/test`, request));
      if (body.nodeNames.length === 0) throw new OperationFailed(body.warnings.join(' '), undefined, EXIT.refused);
      session.printer.text(`The destination works from ${body.nodeNames.join(', ')}.`, body);
      printWarnings(session, body.warnings);
    });
  asChange(backups.command('disable'))
    .description('stop making backups; the existing ones and the recovery kit stay valid')
    .action(async (options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { header: ANY_REVISION, query: changeQuery(options) };
      await reportChange(session, unwrap(await session.api.DELETE(PATH, { params })).body, options);
    });
  backups
    .command('ssh-key')
    .description('print the public key that an SFTP destination must accept')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.POST(`${PATH}/ssh-key`));
      session.printer.text(body.publicKey, body);
    });
}

function printWarnings({ printer }: Session, warnings: readonly string[]): void {
  for (const warning of warnings) printer.note(`Warning: ${safeText(warning)}`);
}

function printAdvice(session: Session, { warnings, isEnabled, kitDownloadedAt }: View): void {
  printWarnings(session, warnings);
  if (isEnabled && kitDownloadedAt === null)
    session.printer.note(
      '→ Save the recovery kit with "directorate backups kit FILE", and keep it outside the cluster.',
    );
}

async function runBackups(session: Session, options: ChangeOptions & { manager: boolean }): Promise<void> {
  const seconds = typeof options.wait === 'string' ? secondsOf(options.wait) : RUN_TIMEOUT_SECONDS;
  const deadlineMs = Date.now() + seconds * 1000;
  const request = { params: { header: idempotent() }, body: { manager: options.manager } };
  const { body } = unwrap(await session.api.POST(`${PATH}/runs`, request));
  await reportChange(session, body, { wait: isAwaited(options) && String(seconds) });
  if (isAwaited(options) && options.manager) await waitForManager(session, deadlineMs);
}

async function waitForManager(session: Session, deadlineMs: number): Promise<void> {
  for (;;) {
    const manager = unwrap(await session.api.GET(PATH)).body.coverage.find(({ kind }) => kind === 'manager');
    if (manager === undefined) return;
    const message = `manager: ${safeText(manager.detail)}`;
    if (manager.state === 'failed') throw new OperationFailed(message, undefined);
    if (manager.state === 'done' || manager.state === 'off') {
      session.printer.note(message);
      return;
    }
    if (Date.now() >= deadlineMs)
      throw new OperationFailed(message, 'Follow it with "directorate backups status".', EXIT.stillRunning);
    await session.sleep(POLL_MS);
  }
}
