import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { selectByName } from '../units/runner.js';

export const SCENARIO = {
  name: 'one-address',
  about: 'one Debian 13 server with one address hosts WordPress, SFTP, DNS, mail and SMS, also after a reboot',
};

export const USAGE = `usage: npm run one-address -- [--packages DIRECTORY] [--preinstall] [--no-ipv6] [--keep]

  --packages   use packages that are already built
  --preinstall install PHP, MariaDB and the mail servers before the server gets its own, much slower kernel
  --no-ipv6    boot the server with ipv6.disable=1
  --keep       keep the server running until Ctrl-C`;

/** Throws for unknown arguments. */
export function readOptions(args: readonly string[]): {
  packages: string | undefined;
  isKept: boolean;
  isPreinstalled: boolean;
  hasIpv6: boolean;
} {
  const options = {
    packages: { type: 'string' },
    keep: { type: 'boolean' },
    preinstall: { type: 'boolean' },
    'no-ipv6': { type: 'boolean' },
  } as const;
  const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
  selectByName('scenario', [SCENARIO], positionals);
  return {
    packages: values.packages && resolve(values.packages),
    isKept: values.keep === true,
    isPreinstalled: values.preinstall === true,
    hasIpv6: values['no-ipv6'] !== true,
  };
}
