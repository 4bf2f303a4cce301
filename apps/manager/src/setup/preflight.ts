import { access } from 'node:fs/promises';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import type { ManagerConfig } from '#libs/config';
import { DomainError, messageOf } from '#libs/errors';
import { fault, type Finding, good, ownerOf } from '#libs/installation';
import { deviceOfLabel } from '#libs/net';
import { unreachable } from '../administration/checks/database-checks.js';
import { checkDisk, checkMemory, checkNode } from '../administration/checks/machine-checks.js';
import { withDatabase } from '../installation/database.js';
import { checkClock, checkPort, type ServicePort } from '../installation/machine-checks.js';
import type { Site } from '../installation/site.js';
import { MANAGER_UNIT, REDIS_UNIT, unitState } from '../installation/units.js';
import { LocalPostgres } from './local-postgres.js';

/** The checks that must pass before setup changes anything. */
export async function preflight(
  site: Site,
  settings: ReadonlyMap<string, string>,
  /** Null if there is no database yet; setup will create it on this host. */
  config: ManagerConfig | null,
): Promise<Finding[]> {
  const root = checkRoot();
  if (root.state === 'fault') return [root];
  return [
    root,
    checkNode(),
    await checkPackage(site),
    checkMemory(),
    await checkDisk('Disk', site.stateDir),
    await checkClock(site),
    config === null ? await new LocalPostgres(site).check() : await checkOwnDatabase(site, config),
    ...(settings.has('REDIS_URL') ? [] : [await checkRedisProgram()]),
    ...(await checkPorts(site, settings)),
  ];
}

/** Checks the database that DATABASE_URL refers to. */
async function checkOwnDatabase({ stateDir }: Site, config: ManagerConfig): Promise<Finding> {
  try {
    return await withDatabase(config, await ownerOf(stateDir), async (client) => {
      const { rows } = await client.query<{ encoding: string }>('SHOW server_encoding');
      const encoding = Object.values(rows[0] ?? {})[0] ?? '';
      if (encoding === 'UTF8') return good('PostgreSQL', 'it is reachable');
      return fault('PostgreSQL', {
        found: `the database has the encoding ${encoding}`,
        effect: 'Some names cannot be stored.',
        mend: "Create an empty database with: CREATE DATABASE … ENCODING 'UTF8' TEMPLATE template0",
      });
    });
  } catch (error) {
    return unreachable(config, messageOf(error));
  }
}

function checkRoot(): Finding {
  if (process.getuid?.() === 0) return good('User', 'root');
  return fault('User', {
    found: 'setup is not running as root',
    effect: 'It can neither write settings nor start services.',
    mend: 'sudo directorate-manager setup',
  });
}

async function isThere(path: string): Promise<boolean> {
  return access(path).then(
    () => true,
    () => false,
  );
}

async function checkPackage({ stateDir }: Site): Promise<Finding> {
  if (await isThere(stateDir)) return good('State', stateDir);
  return fault('State', {
    found: `the directory ${stateDir} does not exist`,
    effect: 'The manager has no place for its certificates and no user to run as.',
    mend: 'Install the package directorate-manager, which creates both.',
  });
}

/**
 * The possible paths of the Redis server program. The Debian package gets the program from redis-tools. A manual
 * installation uses the program from the Redis or Valkey server package.
 */
const REDIS = ['/usr/lib/directorate/manager/redis-server', '/usr/bin/redis-server', '/usr/bin/valkey-server'];

async function checkRedisProgram(): Promise<Finding> {
  for (const program of REDIS) if (await isThere(program)) return good('Redis', program);
  return fault('Redis', {
    found: 'it is not installed',
    effect: 'The manager cannot reach any node without it.',
    mend: 'apt install redis-tools, or use your own Redis with --redis-url',
  });
}

/** Checks that the ports are free, except those whose Directorate service is already running. */
async function checkPorts(site: Site, settings: ReadonlyMap<string, string>): Promise<Finding[]> {
  const ports: (ServicePort & { readonly unit: string })[] = [
    { what: 'API and panel', setting: 'DIRECTORATE_API_PORT', port: 7443, unit: MANAGER_UNIT },
    ...(settings.has('REDIS_URL') && !ownSocket(site, settings)
      ? []
      : [{ what: 'Redis for the nodes', setting: 'DIRECTORATE_REDIS_TLS_PORT', port: 7379, unit: REDIS_UNIT }]),
  ];
  const findings: Finding[] = [];
  for (const wanted of ports) {
    if ((await unitState(site, wanted.unit)) === 'active') continue;
    findings.push(await checkPort(site, { ...wanted, port: Number(settings.get(wanted.setting) ?? wanted.port) }));
  }
  return findings;
}

const ownSocket = ({ runDir }: Site, settings: ReadonlyMap<string, string>): boolean =>
  settings.get('REDIS_URL')?.includes(join(runDir, 'redis.sock')) === true;

/** Duplicate address detection (RFC 5227). Returns the MAC address of another host that has this IPv4 address. */
export async function findOtherHost({ commands }: Site, address: string, device: string): Promise<string | null> {
  if (address.includes(':')) return null;
  const args = ['-D', '-c', '2', '-w', '2', '-I', device, address];
  const answer = await commands.run({ program: 'arping', args, expectedExitCodes: [0, 1, 2] }).catch(() => null);
  return answer?.exitCode === 1 ? (/\[([0-9a-f:]{17})\]/i.exec(answer.stdout)?.[1] ?? null) : null;
}

/** Another host with the quorum IP would receive the nodes' traffic. */
export async function refuseTakenAddress(site: Site, address: string): Promise<void> {
  const own = Object.entries(networkInterfaces()).find(([, all]) => all?.some((one) => one.address === address));
  // A /32 shares its segment with no other host, and its provider's router may answer ARP for every address.
  if (own === undefined || own[1]?.some(({ cidr }) => cidr === `${address}/32`) === true) return;
  const mac = await findOtherHost(site, address, deviceOfLabel(own[0]));
  if (mac === null) return;
  throw new DomainError(
    'address-in-use',
    `Another host is also using the quorum IP ${address}: its MAC address is ${mac}.`,
    {
      hint: 'Find that host by its MAC address on the switch and give it another address, or choose another quorum IP.',
    },
  );
}
