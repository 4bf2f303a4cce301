import { useQuery } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';

type Kernel = Schemas['DirectorCapabilitiesView'];

/** Fetches the kernel capabilities and values of one director, or of all directors if `nodeId` is null. */
export function useKernels(nodeId: string | null): readonly Kernel[] {
  const { data } = useQuery({
    queryKey: ['capabilities'],
    queryFn: () => answerOf(api.GET('/api/v1/capabilities')),
    refetchInterval: 5_000,
  });
  return (data?.directors ?? []).filter(({ directorId }) => nodeId === null || directorId === nodeId);
}

/**
 * Formats a value that the kernels report, such as `900 s (kernel)`. If the directors differ, each value is listed with
 * its director's name. Returns null if no director has reported the value.
 */
export function formatKernelValue(
  kernels: readonly Kernel[],
  valueOf: (kernel: Kernel) => string | number | undefined,
  unit = '',
): string | null {
  const reported = kernels.flatMap((kernel) => {
    const value = kernel.fresh ? valueOf(kernel) : undefined;
    return value === undefined ? [] : [{ name: kernel.name, value: `${value}${unit}` }];
  });
  const [first] = reported;
  if (first === undefined) return null;
  if (reported.every(({ value }) => value === first.value)) return texts.kernel.found(first.value);
  return reported.map(({ name, value }) => `${value} (${name})`).join(', ');
}
