import { Label } from '@patternfly/react-core';
import { WrenchIcon } from '@patternfly/react-icons';
import type { ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { Countdown, type Maintenance } from './countdown.js';

const t = texts.maintenance;

/** That a node is in maintenance, and for how long still. */
export function MaintenanceChip({ maintenance }: { maintenance: Maintenance }): ReactElement {
  const isSafe = maintenance.readiness.stage === 'safe';
  return (
    <Label isCompact status={isSafe ? 'success' : 'custom'} icon={<WrenchIcon />} title={maintenance.reason}>
      {isSafe ? t.steps.safe : t.chip}, <Countdown maintenance={maintenance} />
    </Label>
  );
}
