import { Tab, Tabs, TabTitleText } from '@patternfly/react-core';
import { useNavigate, useSearch } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { useMay } from '../../api/session.js';
import { SETTINGS_TABS } from './settings-tabs.js';
import { texts } from '../../texts/index.js';
import { Closed } from '../../ui/closed.js';
import { Page } from '../../ui/page.js';
import { ChangeControl } from '../changes/change-control.js';
import { Directors } from '../load-balancing/director-settings/directors.js';
import { KernelSettings } from '../load-balancing/director-settings/kernel-settings.js';
import { UserSources } from '../access/sources/user-sources.js';
import { ManagerCards } from './manager-cards.js';
import { Webhooks } from '../monitoring/webhooks/webhooks.js';

const t = texts.settings;

/** The settings page. The selected tab is kept in the URL, so that it can be linked to. */
export function SettingsPage(): ReactElement {
  const { tab = 'changes' } = useSearch({ from: '/settings' });
  const navigate = useNavigate();
  const mayHooks = useMay('webhooks:read');
  const mayUsers = useMay('users:read');
  const bodies = {
    changes: <ChangeControl />,
    directors: <Directors />,
    kernel: <KernelSettings />,
    webhooks: mayHooks ? <Webhooks /> : <Closed scope="webhooks:read" about={texts.webhooks.about} />,
    users: mayUsers ? <UserSources /> : <Closed scope="users:read" about={texts.userSources.about} />,
    manager: <ManagerCards />,
  };
  return (
    <Page title={t.title} about={t.about}>
      <Tabs
        aria-label={t.title}
        activeKey={tab}
        onSelect={(_event, key) => {
          const next = SETTINGS_TABS.find((one) => one === key);
          if (next !== undefined) void navigate({ to: '/settings', search: { tab: next } });
        }}
      >
        {SETTINGS_TABS.map((one) => (
          <Tab key={one} eventKey={one} title={<TabTitleText>{t.tabs[one]}</TabTitleText>}>
            {one === tab && <div className="below">{bodies[one]}</div>}
          </Tab>
        ))}
      </Tabs>
    </Page>
  );
}
