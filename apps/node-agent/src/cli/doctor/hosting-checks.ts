import { existsSync } from 'node:fs';
import type { AgentConfig } from '#libs/config';
import { DATABASE_PORT, SFTP_PORT } from '#libs/contracts';
import { type Host, type PortHolder, simulateInstall } from '#libs/host';
import { fault, type Finding, good, runGuardedCheck, warning } from '#libs/installation';
import { KEEPING_PROGRAMS } from '#libs/storage';
import { DATABASE_NEEDS } from '../../databases/databases.feature.js';
import { listMissing } from '../../machine/missing-packages.js';
import { kernelModulesCheck } from '../../nodes/join/checks/kernel-modules.check.js';
import { hostedDataCheck } from '../../nodes/join/checks/machine.checks.js';
import { listUsualNeeds } from '../../sites/site-packages.js';
import { UPLOAD_NEEDS } from '../../sites/uploads/uploads.feature.js';
import { asFinding } from './join-checks.js';

const STORE_MODULES = ['loop', 'quota_v2', 'nfsd'];
const PORTS = [
  { port: 80, judge: fault, effect: 'No site can be served.' },
  { port: 443, judge: fault, effect: 'No site can be served.' },
  { port: DATABASE_PORT, judge: fault, effect: 'The database server cannot start.' },
  { port: SFTP_PORT, judge: warning, effect: 'Sites work, but their SFTP accounts do not.' },
];

/** Checks whether this host could serve sites with their files and databases. It changes nothing. */
export async function examineForHosting(config: AgentConfig, host: Host): Promise<Finding[]> {
  return [
    ...(await asFinding('Kernel', kernelModulesCheck(host.modules), ['director'])),
    ...(await runGuardedCheck('Storage', () => checkStoreModules(host))),
    ...(await runGuardedCheck('Ports', () => checkPorts(host))),
    // The check of the ports above knows the agent's own nginx, so no role is given here.
    ...(await asFinding('Accounts', hostedDataCheck(config.hostedData), [])),
    ...(await runGuardedCheck('Packages', () => checkPackages(host))),
    ...checkExim(),
  ];
}

async function checkStoreModules({ modules }: Host): Promise<Finding[]> {
  const states = await Promise.all(STORE_MODULES.map((name) => modules.state(name)));
  const missing = STORE_MODULES.filter((_name, index) => states[index] === 'missing');
  if (missing.length === 0) return [good('Storage', `the kernel has ${STORE_MODULES.join(', ')}`)];
  return [
    fault('Storage', {
      found: `the kernel lacks ${missing.join(', ')}`,
      effect: 'The store for the files of sites cannot be created.',
      mend: "Boot one of Debian's kernels, or reboot if the kernel was updated. A container (LXC, OpenVZ) cannot host a store.",
    }),
  ];
}

/** The agent's own servers are not in the way, nor is an nginx with only Debian's default page, which it stops. */
const isForeign = ({ unit, isFreshNginx }: PortHolder): boolean =>
  !isFreshNginx && unit?.startsWith('directorate-') !== true;

async function checkPorts({ sites }: Host): Promise<Finding[]> {
  const holders = (await sites.holders(PORTS.map(({ port }) => port))).filter(isForeign);
  return PORTS.map(({ port, judge, effect }) => {
    const holder = holders.find((one) => one.port === port);
    if (holder === undefined) return good(`Port ${port}`, 'available');
    return judge(`Port ${port}`, {
      found: `in use by ${holder.program} (pid ${holder.pid})`,
      effect,
      mend: adviseOn(holder),
    });
  });
}

function adviseOn({ program, unit }: PortHolder): string {
  // Stopping it would lock the admin out.
  if (program === 'sshd') return 'Move SSH to another port.';
  return `Move that program to another port, or stop it${unit === null ? '.' : `: systemctl disable --now ${unit}`}`;
}

async function checkPackages({ commands, sites }: Host): Promise<Finding[]> {
  const newestPhp = [...(await sites.programs()).phpFpm.keys()].at(-1);
  const needs = { ...listUsualNeeds(newestPhp), ...UPLOAD_NEEDS, ...KEEPING_PROGRAMS, ...DATABASE_NEEDS };
  const missing = await listMissing(Object.entries(needs));
  if (missing.length === 0) return [good('Packages', 'all are installed')];
  const { error, conflicts } = await simulateInstall(commands, missing);
  if (error === null && conflicts.length === 0) return [good('Packages', `apt can install ${missing.join(' ')}`)];
  return [
    fault('Packages', {
      found: error ?? `they conflict with ${conflicts.join(', ')}`,
      effect: 'The servers for sites cannot be installed.',
      mend:
        error === null
          ? `If you no longer need those: apt remove ${conflicts.join(' ')}`
          : `Run "apt update". If that does not help, this shows the cause: apt install --simulate ${missing.join(' ')}`,
    }),
  ];
}

function checkExim(): Finding[] {
  if (!existsSync('/usr/sbin/exim4')) return [];
  return [
    warning('Mail', {
      found: 'Exim is installed',
      effect: 'Sites work, but the mail service needs Postfix, which cannot be installed beside Exim.',
      mend: 'Before you add the mail service: apt remove exim4-config',
    }),
  ];
}
