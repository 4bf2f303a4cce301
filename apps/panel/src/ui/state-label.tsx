import {
  CheckCircleIcon,
  ExclamationCircleIcon,
  ExclamationTriangleIcon,
  QuestionCircleIcon,
  SyncAltIcon,
  WrenchIcon,
} from '@patternfly/react-icons';
import type { ReactElement } from 'react';
import { useLive } from '../api/live.js';
import { texts } from '../texts/index.js';
import type { ShownState } from './shown-state.js';

const LOOKS = {
  up: { status: 'mark-up', icon: <CheckCircleIcon /> },
  degraded: { status: 'mark-degraded', icon: <ExclamationTriangleIcon /> },
  down: { status: 'mark-down', icon: <ExclamationCircleIcon /> },
  unknown: { status: '', icon: <QuestionCircleIcon /> },
  applying: { status: 'mark-applying', icon: <SyncAltIcon /> },
  resting: { status: 'mark-said', icon: <WrenchIcon /> },
} as const;

interface StateLabelProps {
  readonly state: ShownState;
  readonly fresh?: boolean;
  /** In maintenance: well, but not at work. */
  readonly isResting?: boolean;
}

/** A state where its word has no room; `label` says it. */
export function StateIcon({ state, label }: { state: ShownState; label: string }): ReactElement {
  const { isStale } = useLive();
  const shown = isStale ? 'unknown' : state;
  return (
    <span role="img" aria-label={label} className={`state-icon state-icon-${shown}`}>
      {LOOKS[shown].icon}
    </span>
  );
}

/**
 * A state by shape, colour and word; what is not fresh is unknown, never its last good colour. A page has hundreds of them: the label
 * of PatternFly listens to the document and brings two hundred variables of style with each, so this one only looks like it.
 */
export function StateLabel({ state, fresh = true, isResting = false }: StateLabelProps): ReactElement {
  const { isStale } = useLive();
  const known = fresh && !isStale ? state : 'unknown';
  const shown = isResting && known === 'up' ? 'resting' : known;
  const { status, icon } = LOOKS[shown];
  return (
    <span className={`mark ${status}`}>
      <span className="mark-icon">{icon}</span>
      {texts.states[shown]}
    </span>
  );
}
