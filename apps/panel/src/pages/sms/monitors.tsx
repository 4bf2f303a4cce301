import { Checkbox } from '@patternfly/react-core';
import { HeartbeatIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { smsGroupsQuery } from '../../api/sms.js';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { CHECK_KINDS, type Check } from '../../load-balancing/checks/checks.js';
import { ChecksForm } from '../../load-balancing/checks/health-form.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import type { Column } from '../../ui/table/columns.js';
import { healthColumn } from '../../ui/table/common-columns.js';

type Monitor = Schemas['SmsMonitorView'];
const t = texts.smsMonitors;
const PING: Check = { kind: 'icmp', intervalMs: 10_000 };
const KINDS = CHECK_KINDS.filter((kind) => kind !== 'program' && kind !== 'file');

const COLUMNS: readonly Column<Monitor>[] = [
  { heading: t.name, value: ({ name }) => name, cell: ({ name }) => <strong>{name}</strong> },
  healthColumn(({ spec, status }) => (spec.enabled ? status : { state: 'off', reason: t.disabled })),
  { heading: t.host, value: ({ spec }) => spec.host },
  { heading: t.checks, value: ({ spec }) => spec.checks.map(({ kind }) => kind).join(', ') },
  { heading: t.group, value: ({ spec }) => spec.group },
];

function MonitorForm({
  present,
  groups,
  onClose,
}: {
  present: Monitor | null;
  groups: readonly string[];
  onClose: () => void;
}): ReactElement {
  const [host, setHost] = useState(present?.spec.host ?? '');
  const [chosen, setGroup] = useState(present?.spec.group);
  const [sender, setSender] = useState(present?.spec.sender ?? 'Directorate');
  const [enabled, setEnabled] = useState(present?.spec.enabled ?? true);
  const [checks, setChecks] = useState<Check[]>(present?.spec.checks ?? [PING]);
  const group = chosen ?? groups[0] ?? '';
  return (
    <KindForm<Schemas['SmsMonitorSpec']>
      kind={kindOf('sms-monitor')}
      words={t}
      present={present}
      spec={{ host: host.trim(), group, sender, enabled, checks }}
      isFit={host.trim() !== '' && checks.length > 0}
      onClose={onClose}
      more={
        <>
          <TextField label={t.sender} value={sender} onChange={setSender} pointer="/spec/sender" />
          <Checkbox
            id="sms-monitor-enabled"
            label={t.enabled}
            isChecked={enabled}
            onChange={(_event, checked) => setEnabled(checked)}
          />
        </>
      }
    >
      <TextField
        label={t.host}
        value={host}
        onChange={setHost}
        pointer="/spec/host"
        placeholder="192.0.2.1"
        isRequired
      />
      <Choice
        label={t.group}
        value={group}
        options={groups.map((name) => [name, name] as const)}
        onChange={setGroup}
        pointer="/spec/group"
      />
      <ChecksForm
        checks={checks}
        subject={{ pointer: '/spec', kinds: KINDS, none: t.noCheck, help: t.checkHelp, refusedOptions: ['path'] }}
        onChange={setChecks}
      />
    </KindForm>
  );
}

export function SmsMonitorsPage(): ReactElement {
  const groups = useQuery(smsGroupsQuery).data?.items.map(({ name }) => name);
  return (
    <KindPage
      kind={kindOf('sms-monitor')}
      words={t}
      icon={HeartbeatIcon}
      columns={COLUMNS}
      first={groups?.length === 0 ? <Link to="/sms/groups">{t.first}</Link> : null}
      form={(present, onClose) => <MonitorForm present={present} groups={groups ?? []} onClose={onClose} />}
    />
  );
}
