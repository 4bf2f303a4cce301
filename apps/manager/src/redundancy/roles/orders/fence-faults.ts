import { type FenceDevice, fencePortOf } from '#libs/contracts';
import type { FieldFault } from '#libs/errors';
import type { SetFenceDevice } from '../api/partnership.dto.js';

const IPMI_PASSWORD_BYTES = 20;

/** Checks what depends on the kind of device. */
export function findDeviceFault({ kind, target, password }: SetFenceDevice): FieldFault | null {
  if (kind === 'redfish' && target?.startsWith('/') === false)
    return { pointer: '/target', message: 'must be a path such as /redfish/v1/Systems/1' };
  if (kind === 'apc' && !/^[1-9]\d?(\+[1-9]\d?){0,3}$/.test(target ?? ''))
    return { pointer: '/target', message: 'must be the number of an outlet, or several such as 3+4' };
  if (kind === 'ipmi' && target !== undefined) return { pointer: '/target', message: 'does not apply to IPMI' };
  if (kind === 'ipmi' && Buffer.byteLength(password) > IPMI_PASSWORD_BYTES)
    return { pointer: '/password', message: `can have at most ${IPMI_PASSWORD_BYTES} bytes in IPMI` };
  return null;
}

type Place = Pick<FenceDevice, 'kind' | 'host' | 'port' | 'target'>;

const listTargets = ({ kind, host, port, target }: Place): string[] =>
  (kind === 'apc' ? (target ?? '').split('+') : [target]).map((one) =>
    JSON.stringify([host.toLowerCase(), fencePortOf({ kind, port }), one]),
  );

/** Whether fencing one node would also cut the power of the other. */
export const sharesTarget = (one: Place, other: Place): boolean =>
  listTargets(one).some((target) => listTargets(other).includes(target));
