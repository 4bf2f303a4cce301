import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { nodesQuery } from '../api/machines.js';
import { texts } from '../texts/index.js';

interface MissingRolesProps {
  readonly roles: readonly Schemas['MachineRole'][];
  readonly problem: string;
}

/** Shows the problem while no node has all of these roles. */
export function MissingRoles({ roles, problem }: MissingRolesProps): ReactElement | null {
  const nodes = useQuery(nodesQuery).data?.items;
  if (nodes?.some(({ spec }) => roles.every((role) => spec.roles.includes(role))) !== false) return null;
  return (
    <Alert isInline className="above" component="h2" variant="info" title={problem}>
      <Link to="/nodes">{texts.clusterPages.toRoles}</Link>
    </Alert>
  );
}
