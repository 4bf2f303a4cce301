import { DescriptionList } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { clusterQuery } from '../../../api/machines.js';
import { texts } from '../../../texts/index.js';
import { Fact } from '../../../ui/fact.js';
import { Loaded, Page } from '../../../ui/page.js';
import { space } from '../../../ui/space.js';
import { Ago } from '../../../ui/time.js';
import { CoverageWarning } from './coverage-warning.js';

const t = texts.clusterPages;

export function ManagerBackupsPage(): ReactElement {
  const cluster = useQuery(clusterQuery);
  const { lastAt = null, bytes = null, copy = null } = cluster.data?.status.backup ?? {};
  return (
    <Page {...t.managerBackups}>
      <CoverageWarning />
      <Loaded query={cluster}>
        {() => (
          <DescriptionList orientation={{ md: 'horizontal' }} isCompact>
            <Fact term={texts.backups.coverage.backedUp}>
              <Ago at={lastAt} />
            </Fact>
            {bytes !== null && <Fact term={t.size}>{space(bytes)}</Fact>}
            <Fact term={t.copy}>
              <Ago at={copy?.at ?? null} /> <span className="soft wrap">{copy?.to}</span>
            </Fact>
          </DescriptionList>
        )}
      </Loaded>
    </Page>
  );
}
