import type { IpvsService, IpvsTable } from '#libs/domain';
import { formatKey, planTable, renderStep, formatEndpoint } from '#libs/ipvs';
import type { ImportedService } from './imported.js';

/** One change that adopting a service would make in the kernel. */
export interface Difference {
  /** The change, written as an `ipvsadm` command. */
  readonly command: string;
  readonly reason: string;
}

/** What a director would change if Directorate adopted a service that another program manages. */
export interface Differences {
  /** Whether the kernel has the service. */
  readonly isPresent: boolean;
  readonly steps: readonly Difference[];
}

/**
 * Compares a service with the kernel's table. A server that is missing or has weight 0 may have been taken out because
 * it is down. If the service has checks, such a server returns only after its first check passes, and the step's reason
 * says so.
 */
export function differences(
  wanted: Pick<ImportedService, 'key' | 'config' | 'realServers' | 'health'>,
  table: IpvsTable,
  isLocal: (address: string) => boolean = () => false,
): Differences {
  const name = formatKey(wanted.key);
  const present = table.filter(({ key }) => formatKey(key) === name);
  const service: IpvsService = { key: wanted.key, config: wanted.config, realServers: wanted.realServers };
  const steps = planTable([service], present, { owns: () => false, isLocal });
  const servers = present.flatMap(({ realServers }) => realServers);
  const quiescent = new Set(servers.filter(({ config }) => config.weight === 0).map(formatEndpoint));
  const isChecked = wanted.health.checks.length > 0;
  return {
    isPresent: present.length > 0,
    steps: steps.map((step) => {
      const isReturn =
        present.length > 0 &&
        isChecked &&
        ((step.kind === 'edit-server' && step.server.config.weight > 0 && quiescent.has(formatEndpoint(step.server))) ||
          (step.kind === 'add-server' && wanted.health.onFailure === 'remove'));
      const reason = isReturn ? `${step.reason}; only after its check passes` : step.reason;
      return { command: `ipvsadm ${renderStep(step).join(' ')}`, reason };
    }),
  };
}
