import { useQueryClient } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { useToasts } from '../../../ui/toasts/toasts.js';

/** Returns a function that shows the operation of an accepted change, and resolves once the site has been read again. */
export function useSiteChange(): (answer: { readonly operation: Schemas['OperationView'] | null }) => Promise<void> {
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  return ({ operation }) => {
    trackOperation(operation);
    return queries.invalidateQueries({ queryKey: ['sites'] });
  };
}
