import { DomainError } from '#libs/errors';
import type { HeardMachine } from '../reports.js';
import { keeperOf } from '../stores/replica.js';
import type { StoreEntity } from '../stores/store.entity.js';

/** The machine that brings files into sites of a store: the one that keeps it, or, of a filer outside, one that has it mounted. */
export function importingMachine(
  { id, name, kind, ...place }: Pick<StoreEntity, 'id' | 'name' | 'kind' | 'nodeId' | 'replica'>,
  machines: readonly HeardMachine[],
): HeardMachine {
  const isMounted = ({ report }: HeardMachine): boolean =>
    report?.mounts?.some((mount) => mount.id === id && mount.state === 'mounted') === true;
  const machine = kind === 'external' ? machines.find(isMounted) : machines.find((one) => one.id === keeperOf(place));
  if (machine === undefined) {
    const hint = 'Look at the store first: it says what is in the way.';
    throw new DomainError('node-unreachable', `No machine has the store ${name} now.`, { hint });
  }
  if (machine.report !== null) return machine;
  throw new DomainError('node-unreachable', machine.silence, { hint: `It has the files of the store ${name}.` });
}
