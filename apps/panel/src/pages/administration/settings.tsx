import { useMatch } from '@tanstack/react-router';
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

/** The pages below `/settings`. */
export function SettingsPage(): ReactElement {
  const { routeId } = useMatch({ strict: false });
  const tab = SETTINGS_TABS.find((one) => routeId === `/settings/${one}`) ?? 'changes';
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
  return <Page title={texts.settings.tabs[tab]}>{bodies[tab]}</Page>;
}
