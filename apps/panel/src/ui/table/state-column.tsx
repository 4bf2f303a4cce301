import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { StateLabel } from '../state-label.js';
import type { Column } from './columns.js';

/** Shows the state of an object, and the reason unless it is up. */
export const STATE_COLUMN: Column<{
  readonly status: { readonly state: Schemas['ObservedState']; readonly reason: string };
}> = {
  heading: texts.kinds.state,
  isProse: true,
  cell: ({ status: { state, reason } }) => (
    <span>
      <StateLabel state={state} /> {state !== 'up' && reason}
    </span>
  ),
};
