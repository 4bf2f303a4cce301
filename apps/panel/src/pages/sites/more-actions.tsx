import { MenuToggle } from '@patternfly/react-core';
import { EllipsisVIcon } from '@patternfly/react-icons';
import { ActionsColumn, type IAction } from '@patternfly/react-table';
import type { ReactElement } from 'react';
import { texts } from '../../texts/index.js';

/** The menu for the rare actions of a page. */
export function MoreActions({ items }: { items: IAction[] }): ReactElement | null {
  if (items.length === 0) return null;
  return (
    <ActionsColumn
      items={items}
      popperProps={{ position: 'end', preventOverflow: true }}
      actionsToggle={({ onToggle, isOpen, toggleRef }) => (
        <MenuToggle
          ref={toggleRef}
          variant="plain"
          icon={<EllipsisVIcon />}
          isExpanded={isOpen}
          aria-label={texts.sitePage.moreActions}
          onClick={onToggle}
        />
      )}
    />
  );
}
