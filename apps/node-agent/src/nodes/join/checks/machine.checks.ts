import { access, readdir, stat, statfs } from 'node:fs/promises';
import type { JoinTestRequest } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import type { Membership } from '../../../identity/identity.js';
import { isPortFree } from '../../../shared/is-port-free.js';
import { fail, pass, warn, type JoinCheck, type CheckFinding } from './check.js';

const MIB = 1024 * 1024;
/** Where hosting panels keep accounts, used unless the admin configures other paths. `*` matches one directory name. */
const USUAL_HOSTED_DATA = ['/home/*/public_html', '/chroot/home/*', '/var/www/vhosts/*'];

export function diskCheck(stateDir: string): JoinCheck {
  return {
    check: 'disk',
    title: 'The disk has enough free space',
    async run({ minimumFreeBytes }): Promise<CheckFinding> {
      const { bavail, bsize } = await statfs(stateDir);
      const measured = `${Math.floor((bavail * bsize) / MIB)} MiB free for ${stateDir}, ${Math.ceil(minimumFreeBytes / MIB)} MiB needed`;
      return bavail * bsize >= minimumFreeBytes
        ? pass(measured)
        : fail(measured, 'Free some space, or move the directory to a larger disk.');
    },
  };
}

const ROLE_PORTS: readonly { readonly role: JoinTestRequest['roles'][number]; readonly ports: readonly number[] }[] = [
  { role: 'manager', ports: [7443, 7379] },
  { role: 'sms', ports: [2775] },
];

export function portsCheck(agentPort: number): JoinCheck {
  return {
    check: 'ports',
    title: 'The ports that the roles need are free',
    async run({ roles }): Promise<CheckFinding> {
      const needed = ROLE_PORTS.filter(({ role }) => roles.includes(role)).flatMap(({ ports }) => ports);
      const states = await Promise.all(needed.map(async (port) => ({ port, isFree: await isPortFree(port) })));
      const measured = [
        `${agentPort} is used by the agent`,
        ...states.map(({ port, isFree }) => `${port} is ${isFree ? 'free' : 'in use'}`),
      ];
      return states.every(({ isFree }) => isFree)
        ? pass(measured.join(', '))
        : fail(measured.join(', '), 'Stop the program that uses the port (ss -ltnp shows it), or leave out the role.');
    },
  };
}

export function agentVersionCheck(version: string): JoinCheck {
  return {
    check: 'agent-version',
    title: 'The agent is new enough',
    run: ({ minimumAgentVersion }) => {
      const measured = `${version}, at least ${minimumAgentVersion} is needed`;
      const isEnough = compareVersions(version, minimumAgentVersion) >= 0;
      return Promise.resolve(
        isEnough ? pass(measured) : fail(measured, 'Install the newer agent on this node and create a new key.'),
      );
    },
  };
}

/** Compares versions like `1.2.3` numerically, ignoring anything after a hyphen or plus sign. */
export function compareVersions(one: string, other: string): number {
  const numbers = (version: string): number[] =>
    (version.split(/[-+]/)[0] ?? '').split('.').map((part) => Number(part) || 0);
  const [left, right] = [numbers(one), numbers(other)];
  const at = [0, 1, 2].find((place) => (left[place] ?? 0) !== (right[place] ?? 0));
  return at === undefined ? 0 : (left[at] ?? 0) - (right[at] ?? 0);
}

export function hostedDataCheck(configured: readonly string[], webPorts: readonly number[] = [80, 443]): JoinCheck {
  return {
    check: 'hosted-data',
    title: 'No existing hosting account conflicts with the cluster',
    async run({ roles }): Promise<CheckFinding> {
      const places = configured.length > 0 ? configured.map((path) => `${path}/*`) : USUAL_HOSTED_DATA;
      const found = (await Promise.all(places.map(expand))).flat();
      if (found.length === 0) return pass(`nothing in ${places.join(', ')}`);
      const measured = `${found.length} found: ${found.slice(0, 5).join(', ')}`;
      for (const path of found) {
        const { uid } = await stat(path);
        if (uid >= SITE_UIDS.first && uid <= SITE_UIDS.last)
          return fail(
            `${path} belongs to the user ID ${uid}, which a site of the cluster may get`,
            `Give the account a user ID outside ${SITE_UIDS.first} to ${SITE_UIDS.last}.`,
          );
      }
      if (roles.includes('app-server') && (await Promise.all(webPorts.map((port) => isPortFree(port)))).includes(false))
        return fail(
          `${measured}; another web server is running`,
          'Join without the role app-server. Add that role after you have imported the accounts and stopped their web server.',
        );
      return warn(measured, 'These accounts stay as they are. Import them to serve them from the cluster.');
    },
  };
}

/** Lists the existing paths that match a pattern in which `*` is one directory name. */
async function expand(pattern: string): Promise<string[]> {
  const [before, after] = pattern.split(/\/\*/, 2);
  if (before === undefined || after === undefined) return [];
  const names = await readdir(before).catch(() => []);
  const paths = names.filter((name) => name !== 'lost+found').map((name) => `${before}/${name}${after}`);
  const present = await Promise.all(
    paths.map((path) =>
      access(path).then(
        () => [path],
        () => [],
      ),
    ),
  );
  return present.flat();
}

export function membershipCheck(member: () => Membership | null): JoinCheck {
  return {
    check: 'membership',
    title: 'The node is not a member of a cluster',
    run: ({ clusterId }) => {
      const known = member();
      if (known === null) return Promise.resolve(pass('it is not a member of a cluster'));
      const measured = `it is ${known.machineName} of cluster ${known.clusterName} (${known.clusterId})`;
      return Promise.resolve(
        known.clusterId === clusterId
          ? warn(measured, 'Adding it again makes it a new member and replaces its previous configuration.')
          : fail(measured, 'Remove it from that cluster, or run "directorate-agent leave" on the node.'),
      );
    },
  };
}
