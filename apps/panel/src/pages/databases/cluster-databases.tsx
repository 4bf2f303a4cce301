import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { AllSitesList } from '../../kinds/all-sites-list.js';
import { WithService } from '../../kinds/with-service.js';
import { texts } from '../../texts/index.js';
import { AreaAlarms } from '../../ui/area-alarms.js';
import { MissingPackages } from '../../ui/missing-packages.js';
import { Page } from '../../ui/page.js';
import type { Column } from '../../ui/table/columns.js';
import { WebToolCard } from '../web-tools/tool-card.js';
import { SIZE_COLUMN, STATE_COLUMN } from './database-cards.js';

const t = texts.clusterPages;

const COLUMNS: readonly Column<Schemas['DatabaseView']>[] = [
  { heading: t.service, cell: ({ spec }) => spec.service },
  SIZE_COLUMN,
  STATE_COLUMN,
];

export const DatabasesPage = (): ReactElement => (
  <Page {...t.databases}>
    <MissingPackages />
    <AreaAlarms of={['/databases', '/database-services']} />
    <WithService type="database-service">
      {() => (
        <>
          <div className="above">
            <WebToolCard tool="adminer" />
          </div>
          <AllSitesList kind={kindOf('database')} tab="databases" columns={COLUMNS} />
        </>
      )}
    </WithService>
  </Page>
);
