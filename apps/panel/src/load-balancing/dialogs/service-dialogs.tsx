import { Checkbox, Tab, Tabs, TabTitleText } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import { changedOf } from '../../changes/differences.js';
import { texts } from '../../texts/index.js';
import { Ticks } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { EditDialog } from '../../changes/edit-dialog.js';
import type { Edit } from '../../changes/edits.js';
import { MoreSettings } from '../../ui/dialogs/more-settings.js';
import { useTags } from '../../ui/dialogs/use-tags.js';
import { PolicyChoice, SettingSource } from '../balancing-fields.js';
import { HealthForm } from '../checks/health-form.js';
import { findPolicy } from '../inheritance.js';
import { PoolForm } from '../checks/pool-form.js';
import { type Service, usePolicies, useNodes } from '../queries.js';
import { splitList, parsePorts, formatPorts } from '../ports.js';
import {
  buildInheritableChanges,
  findShownSettings,
  type InheritableDraft,
  toInheritableDraft,
} from './service-changes.js';
import { ServiceScheduling } from './service-scheduling.js';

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
  const [onePacket, setOnePacket] = useState(spec.onePacket);
  const [directorIds, setDirectorIds] = useState<readonly string[]>(spec.directorIds ?? []);
  const directors = (useNodes().data?.items ?? []).filter(
    ({ id, spec: { roles } }) => roles.includes('director') || directorIds.includes(id),
  );
  const [tags, tagsInput] = useTags(service);
  const [draft, setDraft] = useState(toInheritableDraft(spec));
  const change = (changed: Partial<InheritableDraft>): void => setDraft({ ...draft, ...changed });
  const policies = usePolicies().data?.items ?? [];
  const policy = findPolicy(policies, draft.policy);
  const { health, pool } = findShownSettings(draft, spec, policy);
  const { wrong } = parsePorts(ports);
  const hasOtherAddresses = addresses !== (spec.addresses ?? []).join(', ');
  const edit = (revision: number): Edit => {
    return {
      resource: 'virtual-service',
      action: 'update',
      id: service.id,
      revision,
      body: {
        ...changedOf(service, { name, tags }),
        ...(hasOtherAddresses && { createAddress: true }),
        spec: {
          ...changedOf(spec, {
            enabled: isEnabled,
            onePacket,
            directorIds: directorIds.length === 0 ? null : [...directorIds],
          }),
          ...(ports === formatPorts(spec.ports ?? []) ? {} : { ports: parsePorts(ports).ports }),
          ...(hasOtherAddresses && { addresses: splitList(addresses) }),
          ...buildInheritableChanges(draft, spec),
        },
      },
    };
  };
  return (
    <EditDialog
      title={t.editTitle(service.name)}
      submit={t.save}
      isFit={name !== '' && wrong === null}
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
            <MoreSettings>
              <Ticks
                {...texts.rareSettings.balancing.directors}
                pointer="/spec/directorIds"
                options={directors.map((node) => [node.id, node.name] as const)}
                chosen={directorIds}
                onChange={setDirectorIds}
              />
              {(spec.protocol === 'udp' || spec.kind !== 'address') && (
                <Checkbox
                  id="service-one-packet"
                  {...texts.rareSettings.balancing.onePacket}
                  isChecked={onePacket}
                  onChange={(_event, isOn) => setOnePacket(isOn)}
                />
              )}
              {tagsInput}
            </MoreSettings>
          </div>
        </Tab>
        <Tab eventKey="policy" title={<TabTitleText>{t.tabs.policy}</TabTitleText>}>
          <div className="stack">
            <PolicyChoice policies={policies} value={draft.policy} onChange={(next) => change({ policy: next })} />
            <ServiceScheduling draft={draft} policy={policy} onChange={change} />
          </div>
        </Tab>
        <Tab eventKey="health" title={<TabTitleText>{t.tabs.health}</TabTitleText>}>
          <div className="stack">
            <SettingSource
              setting="health"
              policy={policy}
              isOwn={draft.health !== null}
              onInherit={() => change({ health: null })}
            />
            <HealthForm value={health} onChange={(next) => change({ health: next })} />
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
            <PoolForm value={pool} onChange={(next) => change({ pool: next })} />
          </div>
        </Tab>
      </Tabs>
    </EditDialog>
  );
}
