import type { JoinTestRequest } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { fault, type Finding, good, runGuardedCheck, warning } from '#libs/installation';
import type { JoinCheck } from '../../nodes/join/checks/check.js';

const FREE_BYTES = 100 * 1024 * 1024;

const EFFECTS = {
  pass: '',
  warn: 'Some services may not be possible here.',
  fail: 'This server cannot perform its roles.',
};

/** Runs one of the join checks for this server's roles, and returns the result as a finding. */
export async function asFinding(what: string, { run }: JoinCheck, roles: readonly MachineRole[]): Promise<Finding[]> {
  return runGuardedCheck(what, async () => {
    const { result, measured, fix } = await run(requestOf(roles));
    if (result === 'pass') return [good(what, measured)];
    return [(result === 'warn' ? warning : fault)(what, { found: measured, effect: EFFECTS[result], mend: fix })];
  });
}

/**
 * The checks read only the roles and the required free space. The other fields would come from a manager and stay
 * empty.
 */
const requestOf = (roles: readonly MachineRole[]): JoinTestRequest => ({
  clusterId: '',
  managerNow: '',
  caFingerprint: '',
  minimumAgentVersion: '0',
  minimumFreeBytes: FREE_BYTES,
  endpoints: { addresses: [], redisPort: 0, apiPort: 0, sequence: 0 },
  roles: [...roles],
  directors: [],
  virtualIps: [],
});
