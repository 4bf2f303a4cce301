import { useQuery } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';

type Kernel = Schemas['DirectorCapabilitiesView'];

/** What the kernel of one director has, or of each. */
export function useKernels(nodeId: string | null): readonly Kernel[] {
  const { data } = useQuery({
    queryKey: ['capabilities'],
    queryFn: () => answerOf(api.GET('/api/v1/capabilities')),
    refetchInterval: 5_000,
  });
  return (data?.directors ?? []).filter(({ directorId }) => nodeId === null || directorId === nodeId);
}

/** `900 s (kernel)`, with the names of the directors where they differ; null when none tells. */
export function inKernels(
  kernels: readonly Kernel[],
  valueOf: (kernel: Kernel) => string | number | undefined,
  unit = '',
): string | null {
  const told = kernels.flatMap((kernel) => {
    const value = kernel.fresh ? valueOf(kernel) : undefined;
    return value === undefined ? [] : [{ name: kernel.name, value: `${value}${unit}` }];
  });
  const [first] = told;
  if (first === undefined) return null;
  if (told.every(({ value }) => value === first.value)) return texts.kernel.found(first.value);
  return told.map(({ name, value }) => `${value} (${name})`).join(', ');
}
