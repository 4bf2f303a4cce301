import { parseArgs } from 'node:util';
import { MANAGER_SETTINGS } from '#libs/config';
import { DomainError } from '#libs/errors';
import { parseSettings } from '#libs/installation';
import { completeHostingFlag, HOSTING_OPTIONS, type HostingWish, readHostingWish } from './hosting-wish.js';

/** The admin's choices. Undefined means not specified. */
export interface Answers {
  readonly name: string | undefined;
  readonly topology: string | undefined;
  readonly quorumIp: string | undefined;
  /** Manager settings, by variable name. */
  readonly settings: ReadonlyMap<string, string>;
}

export interface SetupWishes extends Answers {
  /** Also make this host a node that hosts sites. */
  readonly hosting: HostingWish | null;
  /** False (`--no-firewall`) leaves the firewall of a new cluster off. */
  readonly firewall?: false;
  /** Prepare this host as the second server of another cluster. */
  readonly standby: boolean;
  /** Run only the preflight checks. */
  readonly check: boolean;
  /** False (`--no-start`) writes the configuration but starts no service. */
  readonly start: boolean;
  /** Use the default for everything that is not specified. */
  readonly yes: boolean;
  /** Nobody reads the output, so the admin's one-time password is kept for a later run. */
  readonly isQuiet?: boolean;
}

export const SETUP_USAGE = `directorate-manager setup: sets up this host as a manager. When run again, it changes only what you specify.

  --name NAME            the name of the cluster
  --topology KIND        one-nic: one network for everything; two-nic: a second, private one on which nodes reach the manager
  --quorum-ip ADDRESS    the address of this host at which nodes reach the manager
  --hosting [ADDRESS]    also host sites and databases on this host, at its own address, or at a free one (a virtual IP)
  --public-address IP    with --hosting: the address that visitors use, if your provider translates it (1:1 NAT)
  --acme letsencrypt|URL with --hosting: get certificates for the sites from this CA, whose terms of service you accept
  --acme-roots FILE      with --acme: the root certificates of a private CA's server
  --store-size SIZE      with --hosting: the space for the files of sites, such as 50G (default: a third of the free space)
  --no-firewall          with --hosting: leave the firewall off
  --standby              prepare this host as the second server of a cluster, and print its join key
  --database-url URL     use your own PostgreSQL server instead of the one on this host
  --redis-url URL        use your own Redis server instead of the one that setup configures
  --from FILE            read the answers from a file: CLUSTER_NAME=, TOPOLOGY=, QUORUM_IP=, and any manager setting
  --yes                  ask no questions, and use the defaults
  --check                check whether this host is ready, and change nothing
  --no-start             write the configuration, but start no service
`;

/** Flags take precedence over the file. Throws a TypeError for unknown arguments. */
export async function readWishes(
  args: readonly string[],
  readFile: (path: string) => Promise<string>,
): Promise<SetupWishes> {
  const { values } = parseArgs({
    args: completeHostingFlag(args),
    options: {
      name: { type: 'string' },
      topology: { type: 'string' },
      'quorum-ip': { type: 'string' },
      'database-url': { type: 'string' },
      'redis-url': { type: 'string' },
      ...HOSTING_OPTIONS,
      'no-firewall': { type: 'boolean' },
      standby: { type: 'boolean' },
      from: { type: 'string' },
      yes: { type: 'boolean', short: 'y' },
      check: { type: 'boolean' },
      'no-start': { type: 'boolean' },
    },
  });
  if ([values.hosting, values.standby, values['no-start']].filter((one) => one !== undefined).length > 1)
    throw new DomainError('invalid-input', 'Use only one of --hosting, --standby and --no-start.');
  const file = values.from === undefined ? undefined : parseAnswers(await readFile(values.from), values.from);
  const stores = { DATABASE_URL: values['database-url'], REDIS_URL: values['redis-url'] };
  const named = Object.entries(stores).filter((entry): entry is [string, string] => entry[1] !== undefined);
  return {
    name: values.name ?? file?.name,
    topology: values.topology ?? file?.topology,
    quorumIp: values['quorum-ip'] ?? file?.quorumIp,
    settings: new Map([...(file?.settings ?? []), ...named]),
    hosting: await readHostingWish(values, readFile),
    ...(values['no-firewall'] === true && { firewall: false }),
    standby: values.standby === true,
    check: values.check === true,
    start: values['no-start'] !== true,
    yes: values.yes === true,
  };
}

const OWN = ['CLUSTER_NAME', 'TOPOLOGY', 'QUORUM_IP'];

/** Parses an answers file, which has the same format as the manager's settings file. */
export function parseAnswers(text: string, file: string): Answers {
  const lines = parseSettings(text, file);
  const settings = new Map([...lines].filter(([name]) => !OWN.includes(name)));
  for (const name of settings.keys()) {
    if (MANAGER_SETTINGS.includes(name)) continue;
    throw new DomainError('invalid-input', `${file}: ${name} is not a known setting.`, {
      hint: `The valid names are ${[...OWN, ...MANAGER_SETTINGS].join(', ')}.`,
    });
  }
  const answer = (name: string): string | undefined => lines.get(name) || undefined;
  return {
    name: answer('CLUSTER_NAME'),
    topology: answer('TOPOLOGY'),
    quorumIp: answer('QUORUM_IP'),
    settings,
  };
}
