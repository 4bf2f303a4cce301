import { Button } from '@patternfly/react-core';
import { QuestionCircleIcon } from '@patternfly/react-icons';
import { useParams, useRouterState } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { useIsCustomer } from '../api/session.js';
import { texts } from '../texts/index.js';
import { findManualSection } from '../ui/manual-sections.js';

/** Links to the manual's section on the current page. It opens a new tab, so that a half-filled form is kept. */
export function ManualLink(): ReactElement {
  const route = useRouterState({ select: ({ matches }) => matches.at(-1)?.routeId });
  const { tab } = useParams({ strict: false });
  const isCustomer = useIsCustomer();
  return (
    <Button
      variant="plain"
      component="a"
      href={`/manual/${findManualSection(route ?? '', tab, isCustomer)}`}
      target="_blank"
      icon={<QuestionCircleIcon />}
      aria-label={texts.shell.manualSection}
      title={texts.shell.manualSection}
    />
  );
}
