import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { StateLabel } from '../../ui/state-label.js';

const SHOWN = { active: 'up', moving: 'applying', failing: 'down', vacant: 'down', unknown: 'unknown' } as const;

/** A role that nobody would take over is degraded, however well it is served. */
export function RoleState({ role: { state, isProtected } }: { role: Schemas['WriterRoleView'] }): ReactElement {
  return <StateLabel state={state === 'active' && !isProtected ? 'degraded' : SHOWN[state]} />;
}
