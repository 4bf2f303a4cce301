import { randomBytes } from 'node:crypto';
import { type Command, Option } from 'commander';
import type { Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { readPublicKeys } from '#libs/uploads';
import type { ControlledOptions } from '../../../change.js';
import type { SessionOf } from '../../../session.js';
import { readIntactText } from '../../../text-file.js';
import { UsageError } from '../../../exit-codes.js';
import { fieldColumns } from '../../../kinds/field-columns.js';
import { addKindCommands } from '../../../kinds/kind-commands.js';
import type { FlagInput, SpecFlags } from '../../../kinds/spec-flags.js';
import type { Column } from '../../../output/table.js';
import type { Prompt } from '../../../prompt.js';

type Account = Schemas['UploadAccountView'];

interface Options extends ControlledOptions {
  readonly keyFile?: readonly string[];
  readonly removeKeys?: boolean;
  readonly password?: boolean;
  readonly generatePassword?: boolean;
  readonly removePassword?: boolean;
  readonly ftps?: boolean;
}

const kind = kindOf('upload-account');
const GENERATED_BYTES = 18;

const COLUMNS: readonly Column<Account>[] = [
  ...fieldColumns(kind),
  { heading: 'LOGIN', cell: ({ status }) => status.login },
  { heading: 'ADDRESS', cell: ({ status }) => status.address },
  { heading: 'PORT', cell: ({ status }) => status.port },
  { heading: 'KEYS', cell: ({ spec }) => spec.publicKeys.length },
  { heading: 'PASSWORD', cell: ({ status }) => status.hasPassword },
  { heading: 'FTPS', cell: ({ spec }) => spec.ftps },
  { heading: 'STATE', cell: ({ status }) => status.state },
  { heading: 'REASON', cell: ({ status }) => (status.state === 'up' ? null : status.reason) },
];

/** Adds `sites upload-accounts list | show | add | update | remove`. */
export function addUploadAccounts(sites: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = sites.command('upload-accounts').alias('sftp').description('manage the SFTP and FTPS accounts of sites');
  addKindCommands<Account, Account, Options>(noun, sessionOf, {
    kind,
    columns: COLUMNS,
    flags: { example: '--key-file id_ed25519.pub', declare, toSpec: (input) => toSpec(input, prompt) },
    help: {
      show: "show an upload account with its login, address and the server's host keys",
      add: 'add an upload account; without a key, a password is generated and shown once',
    },
  });
}

const declare: SpecFlags<Account, Options>['declare'] = (command, verb) => {
  const collect = (file: string, files: readonly string[] = []): string[] => [...files, file];
  const keys =
    verb === 'add' ? 'a file with SSH public keys' : 'a file with the SSH public keys that replace the current ones';
  command
    .option('--key-file <file>', `${keys}; can be repeated`, collect)
    .option('--password', 'prompt for the password')
    .addOption(new Option('--generate-password', 'generate a password and show it once').conflicts('password'))
    .option('--ftps', 'also allow FTP over TLS, which needs a password');
  if (verb === 'add') return;
  command
    .option('--no-ftps', 'allow only SFTP')
    .addOption(new Option('--remove-keys', 'allow only the password').conflicts('keyFile'))
    .addOption(new Option('--remove-password', 'allow only the keys').conflicts(['password', 'generatePassword']));
};

async function toSpec(input: FlagInput<Account, Options>, prompt: Prompt): Promise<object> {
  const { keyFile, removeKeys, ftps } = input.options;
  const publicKeys = removeKeys === true ? [] : keyFile && keyFile.flatMap(readKeyFile);
  const password = await readPassword(input, prompt);
  return Object.fromEntries(Object.entries({ publicKeys, password, ftps }).filter(([, value]) => value !== undefined));
}

/** Reads the keys here, so that a private key that was named by mistake never leaves this host. */
function readKeyFile(file: string): string[] {
  const read = readPublicKeys([readIntactText(file)]);
  if ('fault' in read) throw new UsageError(`${file} ${read.fault}.`);
  if (read.keys.length === 0) throw new UsageError(`${file} contains no public key.`);
  return read.keys;
}

async function readPassword(input: FlagInput<Account, Options>, prompt: Prompt): Promise<string | undefined> {
  const { options, present, name, noteOnSuccess } = input;
  if (options.removePassword === true) return '';
  if (options.password === true) return prompt.secret(`Password for ${name}: `);
  const isNeeded = present === null && (options.keyFile === undefined || options.ftps === true);
  if (!isNeeded && options.generatePassword !== true) return undefined;
  const password = randomBytes(GENERATED_BYTES).toString('base64url');
  noteOnSuccess(`Save this password now, because it is not shown again: ${password}`);
  return password;
}
