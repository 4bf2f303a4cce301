import { lazy, Suspense, useState, type ReactElement } from 'react';
import { useMay } from '../../../api/session.js';
import { useUses } from '../../../api/uses.js';
import { Contained } from '../../../ui/broken.js';

const HIDDEN = 'directorate-checklist-hidden';
const ReminderCard = lazy(async () => ({ default: (await import('./reminder-card.js')).ReminderCard }));

/** Reminds an admin who has begun hosting of the steps that are left. Other clusters do not load the checklist. */
export function ChecklistReminder(): ReactElement | null {
  const [isHidden, setHidden] = useState(() => window.localStorage.getItem(HIDDEN) !== null);
  const { isKnown, hosting } = useUses();
  if (!useMay('cluster:write') || isHidden || !isKnown || !hosting) return null;
  const hide = (): void => {
    window.localStorage.setItem(HIDDEN, 'true');
    setHidden(true);
  };
  return (
    <Contained>
      <Suspense>
        <ReminderCard onHide={hide} />
      </Suspense>
    </Contained>
  );
}
