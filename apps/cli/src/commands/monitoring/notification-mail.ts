import { Option, type Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';
import type { Prompt } from '../../prompt.js';
import { readText } from '../../text-file.js';

type MailSpec = Schemas['MailServerSpec'];

export interface MailOptions {
  readonly mailServer?: string;
  readonly mailFrom?: string;
  readonly mailTls?: NonNullable<MailSpec['tls']>;
  readonly mailCa?: string;
  readonly mailUser?: string;
}

const NONE = 'none';

export function addMailOptions(command: Command): Command {
  return command
    .option('--mail-server <host:port>', 'SMTP server (default: the one in the SMS settings)')
    .option('--mail-from <address>', 'sender address of the emails')
    .addOption(
      new Option('--mail-tls <mode>', 'encryption of the SMTP connection').choices([
        'auto',
        'none',
        'starttls',
        'implicit',
      ]),
    )
    .option('--mail-ca <file>', 'PEM file with the CA certificate of the SMTP server; "none" trusts the public CAs')
    .option('--mail-user <name>', 'user name for the SMTP login; prompts for the password; "none" removes the login');
}

/** Returns the mail server as the options describe it, or undefined if no option concerns the mail server. */
export async function readMailOptions(options: MailOptions, prompt: Prompt): Promise<MailSpec | undefined> {
  const { mailServer, mailFrom, mailTls, mailCa, mailUser } = options;
  if ((mailServer ?? mailFrom ?? mailTls ?? mailCa ?? mailUser) === undefined) return undefined;
  if (mailServer === undefined || mailFrom === undefined)
    throw new UsageError('To change the mail settings, specify both --mail-server and --mail-from.');
  const [, host = mailServer, port] = /^(.+):(\d+)$/.exec(mailServer) ?? [];
  const spec: MailSpec = { host, from: mailFrom };
  if (port !== undefined) spec.port = Number(port);
  if (mailTls !== undefined) spec.tls = mailTls;
  if (mailCa !== undefined) spec.ca = mailCa === NONE ? null : readText(mailCa);
  if (mailUser === undefined) return spec;
  if (mailUser === NONE) return { ...spec, userName: null };
  return { ...spec, userName: mailUser, password: await prompt.secret(`SMTP password of ${mailUser}: `) };
}
