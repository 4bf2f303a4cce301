import { isOutdated } from '#libs/host';
import type { ServiceSupervisor } from './service-supervisor.js';
import { ProgramUpdates, type ProgramUpdatesOptions } from './program-updates.js';
import type { RunningProgram } from './running-program.js';

export interface ProgramUpdatesContext extends Pick<ProgramUpdatesOptions, 'clock' | 'log' | 'onChange'> {
  /** The sites are not among these, because they restart nginx and PHP-FPM while they apply their configuration. */
  readonly parts: readonly { programs(): Promise<readonly RunningProgram[]> }[];
  readonly services: Pick<ServiceSupervisor, 'running'>;
}

export function composeProgramUpdates({ parts, services, ...rest }: ProgramUpdatesContext): ProgramUpdates {
  const programs = async (): Promise<RunningProgram[]> => [
    ...(await Promise.all(parts.map((part) => part.programs()))).flat(),
    ...(await services.running()).map(catalogueProgram),
  ];
  return new ProgramUpdates({ ...rest, programs, isOutdated });
}

/** A service from the catalogue is never restarted automatically, because only the admin knows when that is safe. */
function catalogueProgram({ name, pid }: { readonly name: string; readonly pid: number }): RunningProgram {
  const remedy = `Restart it at a quiet time with "directorate commands service NODE ${name} --action restart".`;
  return { name: `service ${name}`, pid, restartIfHarmless: () => Promise.resolve({ remedy }) };
}
