import { DescriptionList } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Fact } from '../../../ui/fact.js';
import { Loaded, Nothing, Page } from '../../../ui/page.js';
import { NotificationDialog } from './notification-dialog.js';
import { notificationQuery, NotificationStatus } from './notification-status.js';

const t = texts.notification;

const join = (recipients: readonly string[] = []): string => recipients.join(', ') || texts.common.none;

/** The Alarms → Notifications page. */
export function NotificationsPage(): ReactElement {
  const [isEditing, setEditing] = useState(false);
  const edit = (
    <ActionButton scope="alarms:write" onClick={() => setEditing(true)}>
      {t.edit}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={edit}>
      <NotificationStatus />
      <Loaded query={useQuery(notificationQuery)}>
        {({ spec }) =>
          spec.enabled ? (
            <DescriptionList orientation={{ md: 'horizontal' }} isCompact className="wrap below">
              <Fact term={t.emails}>{join(spec.emails)}</Fact>
              <Fact term={t.phones}>{join(spec.phones.map((phone) => `+${phone}`))}</Fact>
              <Fact term={t.trapsTo}>{join(spec.snmp?.receivers)}</Fact>
            </DescriptionList>
          ) : (
            <Nothing title={t.nobody} />
          )
        }
      </Loaded>
      {isEditing && <NotificationDialog onClose={() => setEditing(false)} />}
    </Page>
  );
}
