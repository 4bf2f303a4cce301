import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { SingleObjectCard } from '../../../kinds/single-object-card.js';
import { texts } from '../../../texts/index.js';
import { Page } from '../../../ui/page.js';
import { CoverageWarning } from './coverage-warning.js';

const t = texts.backups.schedule;

export const BackupSchedulePage = (): ReactElement => (
  <Page {...texts.clusterPages.schedule}>
    <CoverageWarning />
    <SingleObjectCard<Schemas['BackupScheduleView']>
      kind={kindOf('backup-schedule')}
      title={t.title}
      none={t.none}
      describe={({ spec }) => t.summary(spec.time, spec.keptDays, spec.keptWeeks, spec.keptMonths)}
    />
  </Page>
);
