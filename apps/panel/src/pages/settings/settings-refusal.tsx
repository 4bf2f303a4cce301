import { Button } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import { keepingBoth } from '../../changes/both.js';
import { texts } from '../../texts/index.js';
import { ProblemCard } from '../../ui/problem-card.js';

interface SettingsRefusalProps {
  readonly id: string;
  readonly error: Error;
  readonly onKeepBoth: () => void;
}

/** Why a form on the page was not saved. If somebody else was quicker: their change, and the offer to keep both. */
export function SettingsRefusal({ id, error, onKeepBoth }: SettingsRefusalProps): ReactElement {
  const conflict = keepingBoth(id).explain(error);
  if (conflict === null) return <ProblemCard error={error} />;
  return (
    <>
      {conflict}
      <div>
        <Button variant="secondary" onClick={onKeepBoth}>
          {texts.changes.both}
        </Button>
      </div>
    </>
  );
}
