import { Button, Card, CardBody, CardTitle } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { Loaded } from '../../../ui/page.js';
import { ActivityList } from './activity-list.js';
import { useAllActivity, useRecentActivity } from './use-activity.js';

const RECENT_COUNT = 3;

export function RecentActivityCard({ siteId }: { siteId: string }): ReactElement {
  const title = texts.siteActivity.recent;
  const activity = useRecentActivity(siteId);
  return (
    <Card isCompact>
      <CardTitle component="h2">{title}</CardTitle>
      <CardBody>
        <Loaded query={activity}>
          {({ items }) => <ActivityList siteId={siteId} label={title} items={items.slice(0, RECENT_COUNT)} />}
        </Loaded>
      </CardBody>
    </Card>
  );
}

/** The running and finished operations of a site, with their results. */
export function ActivityCard({ siteId }: { siteId: string }): ReactElement {
  const title = texts.sitePage.tabs.activity;
  const activity = useAllActivity(siteId);
  return (
    <Card isCompact>
      <CardTitle component="h2">{title}</CardTitle>
      <CardBody>
        <Loaded query={activity}>{({ items }) => <ActivityList siteId={siteId} label={title} items={items} />}</Loaded>
        {activity.readOn !== null && (
          <Button variant="link" isLoading={activity.isReading} onClick={activity.readOn}>
            {texts.common.more}
          </Button>
        )}
      </CardBody>
    </Card>
  );
}
