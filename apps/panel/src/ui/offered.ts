import type { IAction } from '@patternfly/react-table';
import { useMay } from '../api/session.js';

/** The entries of a menu; a viewer gets only those that can be chosen. */
export function useOffered(items: readonly IAction[]): IAction[] {
  const isViewer = !useMay('services:write');
  return items.filter(
    ({ isAriaDisabled, isSeparator }) => !isViewer || (isAriaDisabled !== true && isSeparator !== true),
  );
}
