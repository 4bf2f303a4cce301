import type { ReactElement } from 'react';
import { Directors } from '../../load-balancing/director-settings/directors.js';
import { KernelSettings } from '../../load-balancing/director-settings/kernel-settings.js';

/** Edits the settings of one director that override the settings shared by all directors. */
export function NodeSettings({ nodeId }: { nodeId: string }): ReactElement {
  return (
    <div className="below stack">
      <Directors nodeId={nodeId} />
      <KernelSettings nodeId={nodeId} />
    </div>
  );
}
