import { Checkbox, Tab, Tabs, TabTitleText } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { TextField } from '../../ui/dialogs/field.js';
import { CheckForm } from '../checks/check-form.js';
import { toCheckDraft, isValidCheck, NO_CHECK } from '../checks/checks.js';
import { EditDialog } from '../../changes/edit-dialog.js';
import type { Edit } from '../../changes/edits.js';
import { PolicyChoice, SchedulingFields, SettingSource } from '../balancing-fields.js';
import { findPolicy } from '../inheritance.js';
import { PoolForm } from '../checks/pool-form.js';
import { isValidPool, toPoolDraft } from '../checks/pool.js';
import { type Service, usePolicies } from '../queries.js';
import { splitList, parsePorts, formatPorts } from '../ports.js';
import { buildInheritableChanges, type InheritableDraft, toInheritableDraft } from './service-changes.js';

const t = texts.service;

interface ServiceDialogProps {
  readonly service: Service;
  readonly onClose: () => void;
}

/** Edits a service's policy, scheduler, persistence, health check and pool rules. Only changed fields are sent. */
export function EditService({ service: opened, onClose }: ServiceDialogProps): ReactElement {
  // Keep the service as it was when the form opened, so that a concurrent change by another user causes a conflict
  // instead of being overwritten.
  const [service] = useState(opened);
  const { spec } = service;
  const [tab, setTab] = useState<string | number>('general');
  const [name, setName] = useState(service.name);
  const [isEnabled, setEnabled] = useState(spec.enabled);
  const [ports, setPorts] = useState(formatPorts(spec.ports ?? []));
  const [addresses, setAddresses] = useState((spec.addresses ?? []).join(', '));
  const [draft, setDraft] = useState(toInheritableDraft(spec));
  const change = (changed: Partial<InheritableDraft>): void => setDraft({ ...draft, ...changed });
  const policies = usePolicies().data?.items ?? [];
  const policy = findPolicy(policies, draft.policy);
  // An inherited setting shows the value of the policy that is selected now.
  const shown = {
    health: (spec.overrides.includes('health') && draft.check !== null ? null : policy?.spec.health) ?? spec.health,
    pool: (spec.overrides.includes('pool') && draft.pool !== null ? null : policy?.spec.pool) ?? spec.pool,
  };
  const [first] = shown.health.checks;
  const known = first === undefined ? NO_CHECK : toCheckDraft(first);
  const check = draft.check === null || draft.check === 'kept' ? (known ?? NO_CHECK) : draft.check;
  const pool = draft.pool === null || draft.pool === 'kept' ? toPoolDraft(shown.pool) : draft.pool;
  const { wrong } = parsePorts(ports);
  const hasOtherAddresses = addresses !== (spec.addresses ?? []).join(', ');
  const edit = (revision: number): Edit => {
    return {
      resource: 'virtual-service',
      action: 'update',
      id: service.id,
      revision,
      body: {
        ...(name === service.name ? {} : { name }),
        ...(hasOtherAddresses && { createAddress: true }),
        spec: {
          ...(isEnabled === spec.enabled ? {} : { enabled: isEnabled }),
          ...(ports === formatPorts(spec.ports ?? []) ? {} : { ports: parsePorts(ports).ports }),
          ...(hasOtherAddresses && { addresses: splitList(addresses) }),
          ...buildInheritableChanges(draft, spec, shown),
        },
      },
    };
  };
  return (
    <EditDialog
      title={t.editTitle(service.name)}
      submit={t.save}
      isFit={name !== '' && wrong === null && isValidCheck(check) && isValidPool(pool)}
      present={service}
      edit={edit}
      onClose={onClose}
    >
      <Tabs activeKey={tab} onSelect={(_event, key) => setTab(key)} aria-label={t.editTitle(service.name)}>
        <Tab eventKey="general" title={<TabTitleText>{t.tabs.general}</TabTitleText>}>
          <div className="stack">
            <TextField label={texts.common.name} pointer="/name" value={name} onChange={setName} isRequired />
            {spec.kind === 'ports' && (
              <>
                <TextField
                  label={texts.wizard.ports}
                  help={texts.wizard.portsHelp}
                  pointer={'/spec/ports'}
                  fault={wrong === null ? null : texts.wizard.noPort(wrong)}
                  value={ports}
                  onChange={setPorts}
                  isRequired
                />
                <TextField
                  label={texts.wizard.addresses}
                  help={t.addressesHelp}
                  pointer={'/spec/addresses'}
                  value={addresses}
                  onChange={setAddresses}
                  isRequired
                />
              </>
            )}
            <Checkbox
              id="service-enabled"
              label={t.enabled}
              description={t.enabledHelp}
              isChecked={isEnabled}
              onChange={(_event, value) => setEnabled(value)}
            />
          </div>
        </Tab>
        <Tab eventKey="policy" title={<TabTitleText>{t.tabs.policy}</TabTitleText>}>
          <div className="stack">
            <PolicyChoice policies={policies} value={draft.policy} onChange={(next) => change({ policy: next })} />
            <SchedulingFields value={draft} policy={policy} onChange={change} />
          </div>
        </Tab>
        <Tab eventKey="health" title={<TabTitleText>{t.tabs.health}</TabTitleText>}>
          <div className="stack">
            <SettingSource
              setting="health"
              policy={policy}
              isOwn={draft.check !== null}
              onInherit={() => change({ check: null })}
            />
            {known === null ? (
              <p>{t.unknownCheck}</p>
            ) : (
              <CheckForm draft={check} onChange={(next) => change({ check: next })} />
            )}
            {shown.health.checks.length > 1 && <p className="soft">{t.moreChecks(shown.health.checks.length - 1)}</p>}
          </div>
        </Tab>
        <Tab eventKey="pool" title={<TabTitleText>{t.tabs.pool}</TabTitleText>}>
          <div className="stack">
            <SettingSource
              setting="pool"
              policy={policy}
              isOwn={draft.pool !== null}
              onInherit={() => change({ pool: null })}
            />
            <PoolForm draft={pool} onChange={(next) => change({ pool: next })} />
          </div>
        </Tab>
      </Tabs>
    </EditDialog>
  );
}
