import { domainToASCII } from 'node:url';
import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';
import { commaList, many, omitUnset } from '../../options.js';
import type { Prompt } from '../../prompt.js';
import { readText } from '../../text-file.js';

type Correction = Schemas['ImportCorrection'];

export interface ChoiceOptions {
  readonly account?: string;
  readonly plan?: string;
  readonly store?: string;
  readonly virtualIp?: string;
  readonly databaseService?: string;
  readonly node?: string;
  readonly skip?: string[];
  readonly name?: string[];
  readonly root?: string[];
  readonly path?: string[];
  readonly php?: string[];
  readonly databases?: string[];
  readonly apache?: string[];
  readonly nginx?: string[];
  readonly forgetCorrections?: boolean;
}

export interface ServerOptions {
  readonly ssh?: string;
  readonly user?: string;
  readonly keyFile?: string;
  readonly password?: boolean;
}

const SERVER = /^(?:([^@]+)@)?(?:\[([^\]]+)\]|([^:]+))(?::(\d+))?$/;

export const withChoiceOptions = (command: Command): Command =>
  command
    .option('--ssh <login@host[:port]>', 'read the account from this running server instead of a backup')
    .option('--user <name>', "the account's Linux user on that server (default: the login)")
    .option('--key-file <file>', 'private SSH key without a passphrase (default: prompt for the password)')
    .option('--password', 'prompt for the password, although an earlier pass has stored one')
    .option('--account <name>', "the account that gets the sites (default: a new one with the former user's name)")
    .option('--plan <name>', 'the plan of a new account (default: no limits)')
    .option('--store <name>', 'the store of the new sites')
    .option('--virtual-ip <address>', 'the address of the new sites')
    .option('--database-service <name>', 'the database service, if there are several')
    .option('--node <name>', 'the node that reads the source (default: the one that has the backup or the store)')
    .option('--skip <domain>', 'create no site for this domain; this and the next flags can be repeated', many)
    .option('--name <domain=name>', 'the name of the new site', many)
    .option('--root <domain=directory>', 'the document root, relative to the former home directory', many)
    .option('--path <domain=directory>', 'a further directory of the former home that the site needs', many)
    .option('--php <domain=version>', "the site's version of PHP", many)
    .option('--databases <domain=names>', "all of the site's databases, comma-separated; may be empty", many)
    .option('--apache <domain>', 'serve the site with Apache', many)
    .option('--nginx <domain>', 'serve the site without Apache', many)
    .option('--forget-corrections', 'drop the corrections of earlier commands for this source');

/** The corrections of an earlier command stay, so that the last pass is a short command. */
export function readChoices(
  options: ChoiceOptions,
  earlier: readonly Correction[],
): Omit<Schemas['ReadAccount'], 'backup' | 'server'> {
  const corrections = new Map((options.forgetCorrections === true ? [] : earlier).map((one) => [one.domain, one]));
  const correct = (typed: string, change: (known: Correction) => Partial<Correction>): void => {
    const domain = normalizeDomain(typed);
    const known = corrections.get(domain) ?? { domain };
    corrections.set(domain, { ...known, ...change(known) });
  };
  const pairs = (flag: 'name' | 'root' | 'path' | 'php' | 'databases'): [domain: string, value: string][] =>
    (options[flag] ?? []).map((text) => {
      const [, domain, value = ''] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
      if (domain === undefined) throw new UsageError(`--${flag} expects DOMAIN=VALUE, not ${JSON.stringify(text)}.`);
      return [domain, value];
    });
  const directory = (path: string): string => path.replaceAll(/^(~|\.)\/|\/+$/g, '');
  for (const domain of options.skip ?? []) correct(domain, () => ({ isSkipped: true }));
  for (const domain of options.apache ?? []) correct(domain, () => ({ usesApache: true }));
  for (const domain of options.nginx ?? []) correct(domain, () => ({ usesApache: false }));
  for (const [domain, name] of pairs('name')) correct(domain, () => ({ name }));
  for (const [domain, root] of pairs('root')) correct(domain, () => ({ root: directory(root) }));
  for (const [domain, path] of pairs('path'))
    correct(domain, ({ paths = [] }) => ({ paths: [...new Set([...paths, directory(path)])] }));
  for (const [domain, phpVersion] of pairs('php')) correct(domain, () => ({ phpVersion }));
  for (const [domain, names] of pairs('databases')) correct(domain, () => ({ databases: commaList(names) }));
  const { account, plan, store, virtualIp, databaseService, node } = options;
  return {
    ...omitUnset({ account, plan, store, virtualIp, databaseService, node }),
    corrections: [...corrections.values()],
  };
}

const normalizeDomain = (typed: string): string => domainToASCII(typed.trim()).replace(/^www\./, '') || typed;

export function parseServer({
  ssh = '',
  user: named,
}: ServerOptions): Schemas['FormerServerSpec'] & { readonly port: number } {
  const [, login = named, ipv6, name, port = '22'] = SERVER.exec(ssh) ?? [];
  const host = ipv6 ?? name;
  if (host === undefined || login === undefined)
    throw new UsageError('--ssh expects LOGIN@HOST or LOGIN@HOST:PORT, with an IPv6 address in brackets.');
  if (login === 'root' && named === undefined) throw new UsageError('Name the account to import with --user.');
  return { host: host.toLowerCase(), port: Number(port), login, user: named ?? login };
}

/** Returns nothing if the manager still has the credential of an earlier pass. */
export async function readCredential(
  { ssh, keyFile, password }: ServerOptions,
  isStored: boolean,
  prompt: Prompt,
): Promise<{ readonly credential?: string }> {
  if (keyFile !== undefined) {
    const text = readText(keyFile);
    if (!/-----BEGIN |^PuTTY-/.test(text)) throw new UsageError(`${keyFile} is not a private key.`);
    return { credential: text };
  }
  return isStored && password !== true ? {} : { credential: await prompt.secret(`Password for ${ssh}: `) };
}
