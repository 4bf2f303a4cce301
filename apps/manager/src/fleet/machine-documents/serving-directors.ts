import type { MachineState } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { ClusterView, ViewedMachine } from './cluster-view.js';
import { Preparations } from './real-server-preparations.js';

/** Lists for a director the addresses at which it and the other directors receive packets as real servers. */
export function servingDirectorsFor({ id }: ViewedMachine, view: ClusterView): Pick<MachineState, 'servingDirectors'> {
  const directors = view.machines.filter(({ roles }) => roles.includes('director'));
  if (directors.length < 2 || !directors.some((director) => director.id === id)) return {};
  const preparations = new Preparations(view);
  const [own, others] = [new Set<string>(), new Set<string>()];
  for (const { machine, address, method } of view.virtualServices.flatMap((one) => preparations.listTargets(one))) {
    if (method === 'masquerading' || !machine.roles.includes('director')) continue;
    (machine.id === id ? own : others).add(canonicalAddress(address));
  }
  return own.size + others.size === 0 ? {} : { servingDirectors: { own: [...own].sort(), others: [...others].sort() } };
}
