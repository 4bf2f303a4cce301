import { ExpandableSection } from '@patternfly/react-core';
import { useContext, useEffect, useRef, useState, type ReactElement, type ReactNode } from 'react';
import { texts } from '../../texts/index.js';
import { FaultsContext } from './faults.js';

/** The fields that most people leave as they are. They unfold when one of them is refused. */
export function MoreSettings({ children }: { children: ReactNode }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const fields = useRef<HTMLDivElement>(null);
  const faults = useContext(FaultsContext);
  useEffect(() => {
    if (fields.current?.querySelector('.pf-m-error')) setOpen(true);
  }, [faults]);
  return (
    <ExpandableSection toggleText={texts.dialogs.more} isExpanded={isOpen} onToggle={(_event, next) => setOpen(next)}>
      <div ref={fields} className="stack">
        {children}
      </div>
    </ExpandableSection>
  );
}
