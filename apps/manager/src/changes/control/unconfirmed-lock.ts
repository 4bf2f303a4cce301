import { isDeepStrictEqual } from 'node:util';
import { keyOfObject, type ObjectPair } from '../model/revision.js';

type Body = NonNullable<ObjectPair['after']>;

/** The configuration objects that a change modifies, and the services that are affected by them. */
export interface Touched {
  readonly objects: readonly ObjectPair[];
  readonly serviceIds: readonly string[];
}

/**
 * For each object type, the column that controls whether an object gets traffic, and the value at which the object does
 * get traffic.
 */
const TAPS: Readonly<Partial<Record<ObjectPair['type'], readonly [column: string, open: unknown]>>> = {
  'real-server': ['admin_state', 'enabled'],
  'virtual-service': ['is_enabled', true],
};
/**
 * The one other column that a change may modify and still count as only taking a server out of traffic. The drain mode
 * has an effect only together with the admin state.
 */
const BESIDES = 'drain_mode';

/** True if a change only takes servers or services out of traffic. Such emergency changes are never blocked. */
export function onlyTakesOut({ objects }: Touched): boolean {
  return (
    objects.length > 0 &&
    objects.every(({ type, before, after }) => {
      const tap = TAPS[type];
      if (tap === undefined || before === null || after === null) return false;
      const [column, open] = tap;
      const changed = Object.keys({ ...before, ...after }).filter(
        (name) => !isDeepStrictEqual(before[name], after[name]),
      );
      return after[column] !== open && changed.every((name) => name === column || name === BESIDES);
    })
  );
}

/**
 * True if a change conflicts with a change that still awaits confirmation. The changes conflict if they affect the same
 * objects or services, or if the new change refers to an object that a rollback would remove.
 */
export function disturbs(change: Touched, waiting: Touched): boolean {
  const held = new Set(waiting.objects.map(keyOfObject));
  const services = new Set([...waiting.serviceIds, ...waiting.objects.flatMap(serviceOf)]);
  return (
    change.objects.some((object) => held.has(keyOfObject(object))) ||
    [...change.serviceIds, ...change.objects.flatMap(serviceOf)].some((id) => services.has(id)) ||
    change.objects.some(({ after }) => after !== null && waiting.objects.some((object) => names(after, object)))
  );
}

function serviceOf({ type, id, before, after }: ObjectPair): string[] {
  if (type === 'virtual-service') return [id];
  const owner = (after ?? before)?.['virtual_service_id'];
  return typeof owner === 'string' ? [owner] : [];
}

/** Whether `body` refers to the object. Services refer to policies by id, and to virtual IPs by address. */
const names = (body: Body, { type, id, name }: ObjectPair): boolean =>
  Object.values(body).some((value) => value === id || (type === 'address' && value === name));
