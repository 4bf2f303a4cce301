import type { ReactElement, ReactNode } from 'react';
import type { Scope } from '../api/right.js';
import { useRight } from '../api/rights.js';

/** Fields of a form on a page, which only those can change who could save them. */
export function Writable({ scope, children }: { scope: Scope; children: ReactNode }): ReactElement {
  return (
    <fieldset className="writable" disabled={!useRight(scope).may}>
      {children}
    </fieldset>
  );
}
