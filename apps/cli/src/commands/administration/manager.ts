import { writeFileSync } from 'node:fs';
import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  asChange,
  changeQuery,
  idempotent,
  reportSaved,
  reportStoredChange,
  type ChangeOptions,
} from '../../change.js';
import { OperationFailed } from '../../exit-codes.js';
import type { Session, SessionOf } from '../../session.js';
import { readText } from '../../text-file.js';

interface UpdateOptions extends ChangeOptions {
  readonly minTls: '1.2' | '1.3';
}
interface CertificateOptions extends ChangeOptions {
  readonly key?: string;
}

/** Adds `manager show | update | set-certificate | remove-certificate | check | diagnose | restart`. */
export function addManager(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('manager').description('configure, check and restart the manager');

  noun
    .command('show')
    .description("show the manager's certificate, TLS settings and start time")
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show(unwrap(await session.api.GET('/api/v1/manager')).body);
    });

  asChange(noun.command('update'))
    .description('set the minimum TLS version; applies to new connections immediately')
    .addOption(
      new Option('--min-tls <version>', 'the minimum TLS version').choices(['1.2', '1.3']).makeOptionMandatory(),
    )
    .action(async (options: UpdateOptions, command: Command) => {
      const session = sessionOf(command);
      const params = await fetchChangeParams(session, options);
      const answer = await session.api.PATCH('/api/v1/manager', {
        params,
        body: { spec: { minTlsVersion: options.minTls } },
      });
      reportSaved(session, unwrap(answer).body, options, 'the minimum TLS version');
    });

  addCertificate(noun, sessionOf);
  addChecksAndRestart(noun, sessionOf);
}

function addCertificate(noun: Command, sessionOf: SessionOf): void {
  asChange(noun.command('set-certificate <file...>'))
    .description('install a certificate (PEM, with its chain) for the panel and API, used for the names that it covers')
    .option('--key <file>', 'the private key, if it is not in one of the certificate files')
    .action(async (files: string[], options: CertificateOptions, command: Command) => {
      const session = sessionOf(command);
      const certificate = files.map((file) => readText(file)).join('\n');
      const key = options.key === undefined ? {} : { key: readText(options.key) };
      const params = await fetchChangeParams(session, options);
      const answer = await session.api.PUT('/api/v1/manager/certificate', { params, body: { certificate, ...key } });
      const { body } = unwrap(answer);
      const { missingIssuer } = body.status.certificate;
      reportStoredChange(session, body, options);
      if (missingIssuer !== null) {
        session.printer.note(
          `The chain may be incomplete: "${missingIssuer}" is not a public root CA. Add its certificate, unless browsers already trust it.`,
        );
      }
    });

  asChange(noun.command('remove-certificate'))
    .description("remove the installed certificate and use the cluster's own again")
    .action(async (options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = await fetchChangeParams(session, options);
      reportStoredChange(
        session,
        unwrap(await session.api.DELETE('/api/v1/manager/certificate', { params })).body,
        options,
      );
    });
}

function addChecksAndRestart(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('check')
    .description("run the manager's self-checks; exits with an error if one fails")
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.POST('/api/v1/manager/checks', { params: { header: idempotent() } }));
      session.printer.table(body, body.findings, [
        { heading: 'CHECK', cell: ({ what }: Schemas['ManagerFindingView']) => what },
        { heading: 'STATE', cell: ({ state }) => state },
        { heading: 'FOUND', cell: ({ found }) => found },
        { heading: 'HOW TO FIX', cell: ({ mend }) => mend },
      ]);
      if (!body.isHealthy) throw new OperationFailed('At least one check failed.', undefined);
    });

  noun
    .command('diagnose <file>')
    .description('write a diagnostic report without secrets; "-" writes to standard output')
    .action(async (file: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const answer = await session.api.POST('/api/v1/manager/diagnosis', {
        params: { header: idempotent() },
        parseAs: 'text',
      });
      writeFileSync(file === '-' ? 1 : file, unwrap(answer).body, { mode: 0o600 });
    });

  noun
    .command('restart')
    .description('restart the manager; load balancing is not interrupted')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const answer = await session.api.POST('/api/v1/manager/restart', { params: { header: idempotent() } });
      session.printer.text('The manager is restarting.', unwrap(answer).body);
    });
}

async function fetchChangeParams(
  session: Session,
  options: ChangeOptions,
): Promise<{ header: { 'If-Match': string }; query: { dryRun?: boolean } }> {
  const { etag } = unwrap(await session.api.GET('/api/v1/manager'));
  return { header: { 'If-Match': etag }, query: changeQuery(options) };
}
