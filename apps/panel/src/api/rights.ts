import { useQuery } from '@tanstack/react-query';
import { answerOf, api } from './client.js';
import { rightOf, type GrantedObject, type Right, type Scope } from './right.js';
import { useIsCustomer, useMay, useSession } from './session.js';

const useGrants = () =>
  useQuery({
    queryKey: ['grants', 'own'],
    queryFn: () => answerOf(api.GET('/api/v1/users/me/grants')),
    staleTime: 60_000,
  });

/** Whether the user is a viewer without any grants. */
export function useReadOnly(): boolean {
  const may = useMay('services:write');
  const isCustomer = useIsCustomer();
  return useGrants().data?.items.length === 0 && !may && !isCustomer;
}

/** The scopes that the user can give to a token: those of the role, and those of any grant. */
export function useHeldScopes(): Scope[] {
  const granted = useGrants().data?.items.flatMap(({ scopes }) => scopes) ?? [];
  const implied: Scope[] = granted.includes('sites:write') ? ['sites:read'] : [];
  return [...new Set([...useSession().scopes, ...implied, ...granted])];
}

/** Returns a function that checks the user's permissions, by role and by grant. The API applies the same rule. */
export function useRights(): (wanted: Scope | readonly Scope[], object?: GrantedObject) => Right {
  const { scopes } = useSession();
  const grants = useGrants();
  return (wanted, object) => rightOf(scopes, grants.data?.items ?? [], wanted, object);
}

/** Checks a single permission; see `useRights`. */
export const useRight = (wanted: Scope | readonly Scope[], object?: GrantedObject): Right =>
  useRights()(wanted, object);
