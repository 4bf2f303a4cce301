import type { Edit } from './edit.js';
import { type Json, type Kind, part, without } from './kinds.js';

interface Suspension {
  /** The fields of the spec that belong to it. */
  readonly fields: readonly string[];
  /** Undefined if the spec does not say. */
  readonly isActive: (spec: Json) => boolean | undefined;
}

const isStateActive = ({ state }: Json): boolean | undefined => (state === undefined ? undefined : state === 'active');

/** Billing systems and operators suspend these objects, so a document that was exported earlier does not know of it. */
const SUSPENSIONS: Readonly<Partial<Record<Kind | 'real-server', Suspension>>> = {
  account: { fields: ['state', 'suspendReason'], isActive: isStateActive },
  site: { fields: ['state'], isActive: isStateActive },
  mailbox: {
    fields: ['isSuspended'],
    isActive: ({ isSuspended }) => (isSuspended === undefined ? undefined : isSuspended === false),
  },
};

export function isResuming({ kind, before, body }: Edit): boolean {
  const isActive = SUSPENSIONS[kind]?.isActive;
  return before !== null && isActive?.(part(before, 'spec')) === false && isActive(part(body, 'spec')) === true;
}

/** Leaves out of an edit whatever would resume its object. */
export function keepSuspended(edit: Edit): Edit {
  if (!isResuming(edit)) return edit;
  const spec = without(part(edit.body, 'spec'), ...(SUSPENSIONS[edit.kind]?.fields ?? []));
  return { ...edit, body: { ...edit.body, spec } };
}
