import { Button, Card, CardBody, CardTitle, Content, Form, FormSelect, FormSelectOption } from '@patternfly/react-core';
import { TimesIcon } from '@patternfly/react-icons';
import { useState, type ReactElement, type SyntheticEvent } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { Refusal } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { FaultsContext, faultsOf } from '../../../ui/dialogs/faults.js';
import { Field, TextField } from '../../../ui/dialogs/field.js';
import { MoreSettings } from '../../../ui/dialogs/more-settings.js';
import { ValueFields, type ValueInputs } from '../../../ui/dialogs/value-fields.js';
import { Loaded } from '../../../ui/page.js';
import { Writable } from '../../../ui/writable.js';
import { Failover } from './failover.js';
import { useChangeDirectorSettings, useDirectorSettings } from './use-director-settings.js';
import { formatKernelValue, useKernels } from './use-kernels.js';

type View = Schemas['DirectorSettingsView'];
type Daemon = Schemas['SyncDaemonsSpec'][number];
const t = texts.directors;
const TIMEOUTS = ['tcpSeconds', 'tcpFinSeconds', 'udpSeconds'] as const;

function Timeouts({ view }: { view: View }): ReactElement {
  const own = view.spec.timeouts ?? {};
  const kernels = useKernels(view.nodeId);
  const inForce = view.status.effective.timeouts;
  const valueOf = (name: (typeof TIMEOUTS)[number]): string => {
    const found =
      typeof own[name] === 'number' ? null : formatKernelValue(kernels, ({ timeouts }) => timeouts[name], ' s');
    return found ?? (inForce[name] === null ? t.kernelDefault : t.seconds(inForce[name]));
  };
  const [draft, setDraft] = useState<Readonly<Record<string, string>>>({});
  const shown = (name: (typeof TIMEOUTS)[number]): string => draft[name] ?? own[name]?.toString() ?? '';
  const changed = TIMEOUTS.filter((name) => shown(name) !== (own[name]?.toString() ?? ''));
  const { dialog, mutate, error, isPending } = useChangeDirectorSettings(view, Object.keys(draft).length > 0, () =>
    setDraft({}),
  );
  const timeouts = Object.fromEntries(changed.map((name) => [name, shown(name) === '' ? null : Number(shown(name))]));
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (changed.length > 0) mutate({ timeouts });
  };
  return (
    <Card>
      <CardTitle component="h2">{t.timeouts}</CardTitle>
      <CardBody>
        <Content component="p">{t.timeoutsWhy}</Content>
        <Form onSubmit={submit}>
          <FaultsContext value={faultsOf(error)}>
            <Writable scope="services:write">
              {TIMEOUTS.map((name) => (
                <TextField
                  key={name}
                  label={t[name]}
                  help={t.inForce(valueOf(name))}
                  pointer={`/spec/timeouts/${name}`}
                  type="number"
                  min={1}
                  value={shown(name)}
                  onChange={(value) => setDraft({ ...draft, [name]: value })}
                />
              ))}
            </Writable>
          </FaultsContext>
          <Refusal dialog={dialog} error={error} onKeepBoth={(attempt) => mutate({ timeouts }, attempt)} />
          <div>
            <ActionButton
              scope="services:write"
              type="submit"
              isLoading={isPending}
              blocked={changed.length === 0 ? texts.settings.noChange : null}
            >
              {texts.settings.save}
            </ActionButton>
          </div>
        </Form>
      </CardBody>
    </Card>
  );
}

const { sync } = texts.rareSettings;
const DAEMON_INPUTS: ValueInputs = {
  group: { ...sync.group, type: 'text', usual: '224.0.0.81' },
  port: { ...sync.port, type: 'number', min: 1, max: 65_535, usual: 8848 },
  ttl: { ...sync.ttl, type: 'number', min: 1, max: 255, usual: 1 },
  maxLength: { ...sync.maxLength, type: 'number', min: 1, max: 65_507 },
};

interface DaemonFieldsProps {
  readonly daemon: Daemon;
  readonly index: number;
  readonly onChange: (daemon: Daemon) => void;
  readonly onDrop: () => void;
}

function DaemonFields({ daemon, index, onChange, onDrop }: DaemonFieldsProps): ReactElement {
  return (
    <div role="group" aria-label={`${t.sync} ${index + 1}`}>
      <div className="toolbar">
        <Field label={t.syncState}>
          {({ id }) => (
            <FormSelect
              id={id}
              value={daemon.state}
              onChange={(_event, value) => onChange({ ...daemon, state: value === 'backup' ? 'backup' : 'master' })}
            >
              <FormSelectOption value="master" label="master" />
              <FormSelectOption value="backup" label="backup" />
            </FormSelect>
          )}
        </Field>
        <TextField
          label={t.syncInterface}
          pointer={`/spec/sync/${index}/interface`}
          value={daemon.interface}
          placeholder="eth0"
          onChange={(value) => onChange({ ...daemon, interface: value })}
        />
        <TextField
          label={t.syncId}
          pointer={`/spec/sync/${index}/syncId`}
          type="number"
          min={0}
          max={255}
          value={String(daemon.syncId ?? 0)}
          onChange={(value) => onChange({ ...daemon, syncId: Number(value) })}
        />
        <Button variant="plain" icon={<TimesIcon />} aria-label={t.syncDrop(daemon.state)} onClick={onDrop} />
      </div>
      <MoreSettings>
        <div className="fields">
          <ValueFields inputs={DAEMON_INPUTS} pointer={`/spec/sync/${index}`} value={daemon} onChange={onChange} />
        </div>
      </MoreSettings>
    </div>
  );
}

function SyncDaemons({ view }: { view: View }): ReactElement {
  const own = view.spec.sync ?? [];
  const [draft, setDraft] = useState<readonly Daemon[] | null>(null);
  const { dialog, mutate, error, isPending } = useChangeDirectorSettings(view, draft !== null, () => setDraft(null));
  const shown: readonly Daemon[] = draft ?? own;
  const add = (): void =>
    setDraft([...shown, { state: shown[0]?.state === 'master' ? 'backup' : 'master', interface: '' }]);
  const replace = (at: number, daemon: Daemon | null): void =>
    setDraft(shown.flatMap((one, index) => (index === at ? (daemon ?? []) : one)));
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    if (draft !== null) mutate({ sync: [...draft] });
  };
  return (
    <Card>
      <CardTitle component="h2">{t.sync}</CardTitle>
      <CardBody>
        <Content component="p">{t.syncWhy}</Content>
        <Form onSubmit={submit}>
          <FaultsContext value={faultsOf(error)}>
            <Writable scope="services:write">
              {shown.length === 0 && <p className="soft">{view.nodeId === null ? t.syncNone : t.syncOwnNone}</p>}
              {shown.map((daemon, index) => (
                <DaemonFields
                  key={index}
                  daemon={daemon}
                  index={index}
                  onChange={(next) => replace(index, next)}
                  onDrop={() => replace(index, null)}
                />
              ))}
            </Writable>
          </FaultsContext>
          <Refusal dialog={dialog} error={error} onKeepBoth={(attempt) => mutate({ sync: [...shown] }, attempt)} />
          <div className="toolbar">
            {shown.length < 2 && (
              <ActionButton scope="services:write" variant="secondary" onClick={add}>
                {t.syncAdd}
              </ActionButton>
            )}
            <ActionButton
              scope="services:write"
              type="submit"
              isLoading={isPending}
              blocked={draft === null ? texts.settings.noChange : null}
            >
              {texts.settings.save}
            </ActionButton>
          </div>
        </Form>
      </CardBody>
    </Card>
  );
}

/** Edits the failover, timeout and connection sync settings of all directors, or the overrides of director `nodeId`. */
export function Directors({ nodeId = null }: { nodeId?: string | null }): ReactElement {
  const settings = useDirectorSettings(nodeId);
  return (
    <>
      <p className="soft above">{nodeId === null ? t.about : t.ownAbout}</p>
      <Loaded query={settings}>
        {(view) => (
          <>
            {nodeId === null && <Failover settings={view} />}
            <div className="columns">
              <Timeouts view={view} />
              <SyncDaemons view={view} />
            </div>
          </>
        )}
      </Loaded>
    </>
  );
}
