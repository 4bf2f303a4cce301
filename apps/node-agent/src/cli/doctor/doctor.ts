import { ulid } from 'ulid';
import type { AgentConfig } from '#libs/config';
import type { Host } from '#libs/host';
import { type Finding, runGuardedCheck } from '#libs/installation';
import { type AgentStatus, storedStatus } from '../../control/agent-status.js';
import { askAgent } from '../../control/control-server.js';
import { IdentityStore } from '../../identity/identity.store.js';
import type { JoinCheck } from '../../nodes/join/checks/check.js';
import { kernelModulesCheck } from '../../nodes/join/checks/kernel-modules.check.js';
import { diskCheck } from '../../nodes/join/checks/machine.checks.js';
import { arpSysctlsCheck } from '../../nodes/join/checks/network.checks.js';
import { segmentDevice } from '../../machine/machine-facts.js';
import { DocumentStore } from '../../machine-state/document.store.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { checkAppArmor } from './apparmor-check.js';
import { judgeCertificate } from './certificate-check.js';
import { asFinding } from './join-checks.js';
import { checkKeptPorts } from './kept-ports-check.js';
import { checkPrograms } from './program-check.js';
import { judgeStatus } from './status-checks.js';
import { checkIpvsadmService, checkUnit } from './unit-checks.js';
import { checkFirewall } from './firewall-check.js';

export interface DoctorParts {
  readonly config: AgentConfig;
  readonly host: Host;
  readonly clock: Clock;
  readonly log: Log;
  /** Directories to search for programs. */
  readonly programDirectories?: readonly string[];
  /** The settings file of Debian's ipvsadm package. */
  readonly ipvsadmSettings?: string;
}

const PROGRAM_DIRECTORIES = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

/** Checks everything that the agent needs on this server, whether or not the agent is running. */
export async function examineNode(parts: DoctorParts): Promise<Finding[]> {
  const { config, host, clock, log } = parts;
  const directory = new StateDirectory(config.stateDir);
  await directory.prepare();
  const identity = new IdentityStore(directory, ulid);
  await identity.load();
  const documents = new DocumentStore(directory, log);
  await documents.load();
  const running = (await askAgent(config.controlSocket, 'GET', '/status')) as AgentStatus | null;
  const roles = documents.current()?.roles ?? config.roles;
  const device = (): string => segmentDevice(config.device, config.addresses);
  const checks: readonly (readonly [string, JoinCheck])[] = [
    ['Kernel', kernelModulesCheck(host.modules)],
    ['ARP settings', arpSysctlsCheck(host.network, device)],
    ['Disk', diskCheck(config.stateDir)],
  ];
  return [
    ...judgeStatus(running ?? storedStatus(identity, documents)),
    ...judgeCertificate(identity.member()?.certificatePem, clock.now()),
    ...(await runGuardedCheck('Programs', () => checkPrograms(roles, parts.programDirectories ?? PROGRAM_DIRECTORIES))),
    ...(await Promise.all(checks.map(([what, check]) => asFinding(what, check, roles)))).flat(),
    ...(await runGuardedCheck('Firewall', () => checkFirewall(config, host.commands, documents.current()))),
    ...(await runGuardedCheck('Ports of sites', () => checkKeptPorts(directory))),
    ...(await runGuardedCheck('AppArmor', () => checkAppArmor())),
    ...(await runGuardedCheck('Service', () => checkUnit(host, config))),
    ...(await runGuardedCheck('ipvsadm', () =>
      checkIpvsadmService(roles, parts.ipvsadmSettings ?? '/etc/default/ipvsadm'),
    )),
  ];
}
