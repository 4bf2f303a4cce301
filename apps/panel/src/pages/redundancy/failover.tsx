import { Alert, DescriptionList } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useLive } from '../../api/live.js';
import { redundancyQuery, writerRolesQuery } from '../../api/redundancy.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { Fact } from '../../ui/fact.js';
import { Loaded, Page } from '../../ui/page.js';
import { WORST_FIRST } from '../../ui/shown-state.js';
import { DisableDialog, EnableDialog } from './disable-dialogs.js';
import { Resources } from './resources.js';
import { RoleCard } from './role-card.js';
import { shownRole } from './role-state.js';
import { SettingsDialog } from './settings-dialog.js';
import { TwoMachines } from './two-machines.js';
import { Voters } from './voters.js';
import { WhatIf } from './what-if.js';

const t = texts.redundancy;

const rank = (role: Schemas['WriterRoleView']): number => WORST_FIRST.indexOf(shownRole(role));

function Availability({ status }: Pick<Schemas['RedundancyView'], 'status'>): ReactElement {
  const { isStale } = useLive();
  const unserved = status.resources
    .filter(({ state }) => state === 'down')
    .map(({ name }) => name)
    .join(', ');
  if (isStale) return <Alert isInline component="h2" variant="info" title={t.stale} />;
  if (status.isAvailable && unserved === '') {
    const singles = status.resources.filter(({ state }) => state === 'single').map(({ name }) => name);
    return (
      <Alert isInline component="h2" variant={singles.length === 0 ? 'success' : 'info'} title={t.available}>
        {singles.length > 0 && t.withoutFailover(singles.join(', '))}
      </Alert>
    );
  }
  return (
    <Alert
      isInline
      component="h2"
      variant={
        unserved !== '' ? 'danger' : status.resources.every(({ state }) => state === 'single') ? 'info' : 'warning'
      }
      title={unserved === '' ? t.unavailable : t.unserved(unserved)}
    >
      <ul className="wrap">
        {status.reasons.map((reason) => (
          <li key={reason}>{reason}</li>
        ))}
      </ul>
    </Alert>
  );
}

function FailoverSettings({ spec, status }: Pick<Schemas['RedundancyView'], 'spec' | 'status'>): ReactElement {
  return (
    <DescriptionList isCompact isAutoFit>
      <Fact term={t.tolerance}>{t.seconds(spec.outageToleranceSeconds)}</Fact>
      <Fact term={t.takeover}>{t.takes(status.takeover.usualSeconds, status.takeover.worstSeconds)}</Fact>
      <Fact term={t.drill}>
        {spec.drill === null ? t.noDrill : t.drillAt(t.weekdays[spec.drill.weekday], spec.drill.hourUtc)}
      </Fact>
    </DescriptionList>
  );
}

/** The High availability → Failover page. */
export function FailoverPage(): ReactElement {
  const redundancy = useQuery(redundancyQuery);
  const roles = useQuery(writerRolesQuery);
  const [asked, setAsked] = useState<'settings' | 'disable' | 'enable' | null>(null);
  const close = (): void => setAsked(null);
  const { data } = redundancy;
  const offered =
    data === undefined ? [] : (['settings', data.status.disabled === null ? 'disable' : 'enable'] as const);
  const actions = offered.map((what, place) => (
    <ActionButton key={place} scope="cluster:write" variant="secondary" onClick={() => setAsked(what)}>
      {t[what]}
    </ActionButton>
  ));
  return (
    <Page title={t.group} about={t.about} actions={actions}>
      <div className="stack">
        <Loaded query={redundancy}>
          {({ spec, status, revision }) => (
            <>
              <Availability status={status} />
              <TwoMachines spec={spec} status={status} revision={revision} />
              <Voters status={status} />
              <Resources resources={status.resources} />
            </>
          )}
        </Loaded>
        <WhatIf />
        <Loaded query={roles}>
          {({ items }) =>
            items.length === 0 ? (
              <p>
                <Link to="/redundancy/groups">{t.toGroups}</Link>
              </p>
            ) : (
              <div className="columns">
                {items
                  .toSorted((one, other) => rank(one) - rank(other))
                  .map((role) => (
                    <RoleCard key={role.id} role={role} all={items} />
                  ))}
              </div>
            )
          }
        </Loaded>
        {data !== undefined && <FailoverSettings spec={data.spec} status={data.status} />}
        <p>
          <Link to="/settings/directors">{t.toDirectors}</Link>
        </p>
      </div>
      {asked === 'settings' && data !== undefined && <SettingsDialog present={data} onClose={close} />}
      {asked === 'disable' && <DisableDialog onClose={close} />}
      {asked === 'enable' && <EnableDialog onClose={close} />}
    </Page>
  );
}
