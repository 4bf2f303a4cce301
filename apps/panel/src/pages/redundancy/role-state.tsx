import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import type { ShownState } from '../../ui/shown-state.js';
import { StateLabel } from '../../ui/state-label.js';

const SHOWN = { active: 'up', moving: 'applying', failing: 'down', vacant: 'down', unknown: 'unknown' } as const;

/** A role that nobody would take over is degraded, however well it is served. */
export const shownRole = ({ state, isProtected }: Schemas['WriterRoleView']): ShownState =>
  state === 'active' && !isProtected ? 'degraded' : SHOWN[state];

export function RoleState({ role }: { role: Schemas['WriterRoleView'] }): ReactElement {
  return <StateLabel state={shownRole(role)} />;
}
