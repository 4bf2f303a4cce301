import type { DirectorSettings } from '#libs/contracts';
import { KERNEL_SETTINGS } from '#libs/domain';
import { actions, advise, type FieldFault } from '#libs/errors';
import { validateDirectorWide } from '#libs/ipvs';

const known: ReadonlySet<string> = new Set(KERNEL_SETTINGS.map(({ name }) => name));

/** Validates what the schema cannot: sysctl names and limits, and whether the sync daemons are compatible. */
export function settingsFaults({ kernel, sync }: Pick<DirectorSettings, 'kernel' | 'sync'>): FieldFault[] {
  const strangers = Object.keys(kernel).filter((name) => !known.has(name));
  const advice = advise`See the available settings ${actions.call('directorSettings.listKernelSettings')}.`;
  const message = 'is not a known net.ipv4.vs setting';
  const faults = [
    ...strangers.map((name) => ({ pointer: `/kernel/${name}`, message, ...advice })),
    ...validateDirectorWide({ sync, kernel, services: [] }),
  ];
  return faults.map((fault) => ({ ...fault, pointer: `/spec${fault.pointer}` }));
}
