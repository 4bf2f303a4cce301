import { DescriptionList } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { Fact } from '../../ui/fact.js';
import { Ago } from '../../ui/time.js';

const t = texts.siteBackups.times;

const renderTime = (at: string | null): ReactElement | string => (at === null ? t.never : <Ago at={at} />);

function PartTimes({ part, times }: { part: string; times: Schemas['BackupTimesView'] }): ReactElement {
  return (
    <>
      <Fact term={t.backedUp(part)}>{renderTime(times.backedUpAt)}</Fact>
      <Fact term={t.verified(part)}>
        {renderTime(times.verifiedAt)} {times.hasFailedVerification && <strong>{t.failed}</strong>}
      </Fact>
    </>
  );
}

export function BackupTimes({ backup }: { backup: Schemas['SiteBackupStatusView'] }): ReactElement {
  return (
    <DescriptionList isCompact columnModifier={{ default: '2Col' }}>
      <PartTimes part={t.files} times={backup.files} />
      {backup.databases !== null && <PartTimes part={t.databases} times={backup.databases} />}
    </DescriptionList>
  );
}
