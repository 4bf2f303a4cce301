import type { Cause } from '#libs/contracts';
import type { RealServerConfig } from '#libs/domain';

/** One field in which the kernel differs from the configuration. */
export interface Difference {
  readonly field: string;
  readonly desired: unknown;
  readonly kernel: unknown;
  /** Why the field differs. Null if the difference is not intended. */
  readonly explanation: string | null;
  /** The difference is not intended: another program changed the kernel, or the agent has not applied a change yet. */
  readonly isDrift: boolean;
}

interface Sides {
  /** Null if the server should not be in the table. */
  readonly desired: RealServerConfig | null;
  readonly kernel: RealServerConfig | null;
  readonly causes: readonly Cause[];
  readonly isAsDecided?: boolean;
}

/**
 * Lists the fields of a real server that differ in the kernel. A director may change the weight on purpose, but no
 * other setting.
 */
export function serverDifferences({ desired, kernel, causes, isAsDecided = false }: Sides): Difference[] {
  const decision = causes.findLast(({ stage }) => stage === 'weight' || stage === 'pool' || stage === 'drain');
  const explanation = isAsDecided && decision !== undefined ? decision.text : null;
  const differs = (field: string, one: unknown, other: unknown, why: string | null): Difference => ({
    field,
    desired: one,
    kernel: other,
    explanation: why,
    isDrift: why === null,
  });
  if (desired === null && kernel === null) return [];
  if (desired === null || kernel === null) {
    return [differs('presence', desired !== null, kernel !== null, explanation)];
  }
  const { weight, tunnel, ...rest } = desired;
  const fields = Object.entries(rest).filter(([name, value]) => Reflect.get(kernel, name) !== value);
  return [
    ...(weight === kernel.weight ? [] : [differs('weight', weight, kernel.weight, explanation)]),
    ...(sameTunnel(tunnel, kernel.tunnel) ? [] : [differs('tunnel', tunnel, kernel.tunnel, null)]),
    ...fields.map(([name, value]) => differs(name, value, Reflect.get(kernel, name), null)),
  ];
}

function sameTunnel(one: RealServerConfig['tunnel'], other: RealServerConfig['tunnel']): boolean {
  if (one === null || other === null) return one === other;
  return one.type === other.type && one.port === other.port && one.checksum === other.checksum;
}

/** Lists the fields of a service that differ in the kernel. Directors never change these on purpose. */
export function serviceDifferences(desired: object, kernel: object | null): Difference[] {
  if (kernel === null) {
    return [{ field: 'presence', desired: true, kernel: false, explanation: null, isDrift: true }];
  }
  return Object.entries(desired).flatMap(([field, value]: [string, unknown]): Difference[] => {
    const present: unknown = Reflect.get(kernel, field);
    if (canonical(present) === canonical(value)) return [];
    return [{ field, desired: value, kernel: present, explanation: null, isDrift: true }];
  });
}

/** Serialises a value so that the order of keys and array items does not matter. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).sort().join()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  const entries = Object.entries(value).map(([key, inner]) => `${key}:${canonical(inner)}`);
  return `{${entries.sort().join()}}`;
}
