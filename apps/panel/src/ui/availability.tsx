import { ShieldAltIcon } from '@patternfly/react-icons';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useLive } from '../api/live.js';
import { texts } from '../texts/index.js';
import type { ShownState } from './shown-state.js';
import { StateLabel } from './state-label.js';

export type Availability = Schemas['ClientAvailabilityView'];

const t = texts.availability;

/** The colour and icon of each state. Clients that wait get no answer, so waiting looks like an outage. */
export const AVAILABILITY_LOOKS = {
  working: 'up',
  partial: 'degraded',
  starting: 'applying',
  waiting: 'down',
  down: 'down',
  unknown: 'unknown',
  off: 'unknown',
} as const satisfies Record<Availability['state'], ShownState>;

const SPARE_LOOKS = { ready: 'mark-up', lost: 'mark-degraded', none: 'mark-said', unknown: 'mark-said' } as const;

/** Shows whether something works for its clients. `offText` says how it was turned off. */
export function WorksLabel({
  state,
  offText,
}: {
  state: Availability['state'];
  offText?: string | undefined;
}): ReactElement {
  if (state === 'off') return <span className="mark mark-said">{offText ?? t.states.off}</span>;
  return <StateLabel state={AVAILABILITY_LOOKS[state]} text={t.states[state]} />;
}

/** Shows whether something would survive the failure of a node. `text` replaces the usual words. */
export function SpareLabel({
  availability,
  text,
}: {
  availability: Omit<Availability, 'reason'>;
  text?: string | undefined;
}): ReactElement | null {
  const { isStale } = useLive();
  const { state, spare, spareReason } = availability;
  if (state === 'off' || state === 'starting') return null;
  return (
    <span className={`mark ${SPARE_LOOKS[isStale ? 'unknown' : spare]}`} title={spareReason || undefined}>
      <span className="mark-icon">
        <ShieldAltIcon />
      </span>
      {isStale ? t.spares.unknown : (text ?? t.spares[spare])}
    </span>
  );
}

interface LabelsProps {
  readonly availability: Availability;
  readonly offText?: string | undefined;
  /** For a site's owner, who can do nothing about a spare. */
  readonly hidesSpare?: boolean;
}

/** Shows both labels, and why it does not work or, if it does, why its spare is not ready. */
export function AvailabilityLabels({ availability, offText, hidesSpare = false }: LabelsProps): ReactElement {
  const { state, reason, spare, spareReason } = availability;
  const why = state === 'off' ? '' : reason || (spare === 'lost' && !hidesSpare ? spareReason : '');
  return (
    <span>
      <WorksLabel state={state} offText={offText} /> {!hidesSpare && <SpareLabel availability={availability} />}{' '}
      {why !== '' && <span className="soft">{why}</span>}
    </span>
  );
}
