import { Checkbox, FormSelect, FormSelectOption, Tab, Tabs, TabTitleText } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement, type ReactNode } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useTwoEditors } from '../../../changes/two-editors.js';
import { PersistenceOptions } from '../../../load-balancing/balancing-fields.js';
import { type Health, HealthForm } from '../../../load-balancing/checks/health-form.js';
import { PoolForm, type Pool } from '../../../load-balancing/checks/pool-form.js';
import { texts } from '../../../texts/index.js';
import { Field, TextField } from '../../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../../ui/dialogs/more-settings.js';
import { useTags } from '../../../ui/dialogs/use-tags.js';
import { span } from '../../../ui/time.js';

type Policy = Schemas['PolicyView'];
type Scheduler = Schemas['Scheduler'];
type Flag = Schemas['SchedulerFlag'];
type Method = Schemas['ForwardingMethod'];
export type PolicyChange = { readonly operation: Schemas['OperationView'] | null };
const t = texts.policyPage;
const PRESETS = [0, 300, 1800, 3600] as const;
const METHODS = ['direct-routing', 'masquerading', 'tunneling'] as const satisfies readonly Method[];

interface SchedulerChoiceProps {
  readonly value: Scheduler;
  readonly flags: readonly Flag[];
  readonly onChange: (scheduler: Scheduler, flags: readonly Flag[]) => void;
}

/**
 * Lets the user choose a scheduler. A scheduler that a director's kernel lacks is disabled, and the name of that
 * director is shown.
 */
function SchedulerChoice({ value, flags, onChange }: SchedulerChoiceProps): ReactElement {
  const schedulers = useQuery({ queryKey: ['schedulers'], queryFn: () => answerOf(api.GET('/api/v1/schedulers')) });
  const items = schedulers.data?.items ?? [];
  const chosen = items.find(({ name }) => name === value);
  return (
    <>
      <Field label={t.scheduler} help={chosen?.bestWhen} pointer="/spec/scheduler" isRequired>
        {({ id, describedBy }) => (
          <FormSelect
            id={id}
            aria-describedby={describedBy}
            value={value}
            onChange={(_event, next) => onChange(items.find(({ name }) => name === next)?.name ?? value, [])}
          >
            {items.length === 0 && <FormSelectOption value={value} label={value} />}
            {items.map(({ name, title, available, directors }) => {
              const lacking = directors.filter((one) => one.available === false).map((one) => one.name);
              const note = available === false ? ` (${t.lacks(lacking.join(', '))})` : '';
              return (
                <FormSelectOption
                  key={name}
                  value={name}
                  label={`${name} – ${title}${note}`}
                  isDisabled={available === false}
                />
              );
            })}
          </FormSelect>
        )}
      </Field>
      {chosen?.flags.map((flag) => (
        <Checkbox
          key={flag}
          id={flag}
          label={flag}
          isChecked={flags.includes(flag)}
          onChange={() =>
            onChange(value, flags.includes(flag) ? flags.filter((one) => one !== flag) : [...flags, flag])
          }
        />
      ))}
    </>
  );
}

function PersistenceChoice({
  seconds,
  onChange,
}: {
  seconds: number;
  onChange: (seconds: number) => void;
}): ReactElement {
  const isPreset = PRESETS.some((one) => one === seconds);
  return (
    <Field label={t.persistence} help={t.persistenceHelp} pointer="/spec/persistence">
      {({ id, describedBy }) => (
        <FormSelect
          id={id}
          aria-describedby={describedBy}
          value={seconds}
          onChange={(_event, value) => onChange(Number(value))}
        >
          {!isPreset && <FormSelectOption value={seconds} label={t.other(span(seconds * 1000))} />}
          {PRESETS.map((one) => (
            <FormSelectOption key={one} value={one} label={t.presets[one]} />
          ))}
        </FormSelect>
      )}
    </Field>
  );
}

function MethodChoice({
  method,
  onChange,
}: {
  method: Method | null;
  onChange: (method: Method | null) => void;
}): ReactElement {
  return (
    <Field label={t.method} pointer="/spec/forwardingMethod">
      {({ id, describedBy }) => (
        <FormSelect
          id={id}
          aria-describedby={describedBy}
          value={method ?? ''}
          onChange={(_event, value) => onChange(METHODS.find((one) => one === value) ?? null)}
        >
          <FormSelectOption value="" label={t.methodAny} />
          {METHODS.map((one) => (
            <FormSelectOption key={one} value={one} label={t.methods[one]} />
          ))}
        </FormSelect>
      )}
    </Field>
  );
}

interface PartProps {
  readonly id: string;
  readonly label: string;
  readonly isOn: boolean;
  readonly onSwitch: (isOn: boolean) => void;
  readonly children: ReactNode;
}

/** An optional section of a policy. If it is switched off, each service keeps its own settings for it. */
function Part({ id, label, isOn, onSwitch, children }: PartProps): ReactElement {
  return (
    <div className="stack">
      <Checkbox
        id={id}
        label={label}
        description={t.saysHelp}
        isChecked={isOn}
        onChange={(_event, checked) => onSwitch(checked)}
      />
      {isOn && children}
    </div>
  );
}

interface PolicyFormProps {
  /** The policy to edit, or null to create one. */
  readonly policy: Policy | null;
  readonly onClose: () => void;
  readonly onDone: (answer: PolicyChange) => void;
}

export function PolicyForm({ policy, onClose, onDone }: PolicyFormProps): ReactElement {
  const [name, setName] = useState(policy?.name ?? '');
  const [description, setDescription] = useState(policy?.spec.description ?? '');
  const [scheduler, setScheduler] = useState<Scheduler>(policy?.spec.scheduler ?? 'wlc');
  const [flags, setFlags] = useState<readonly Flag[]>(policy?.spec.schedulerFlags ?? []);
  const [persistenceOptions, setPersistenceOptions] = useState<Schemas['PersistenceSpec']>(
    policy?.spec.persistence ?? {},
  );
  const [seconds, setSeconds] = useState(policy?.spec.persistence?.timeoutSeconds ?? 0);
  const [method, setMethod] = useState<Method | null>(policy?.spec.forwardingMethod ?? null);
  const [tab, setTab] = useState<string | number>('balancing');
  const [hasChecks, setHasChecks] = useState((policy?.spec.health ?? null) !== null);
  const [health, setHealth] = useState<Health>(policy?.spec.health ?? {});
  const [hasPool, setHasPool] = useState((policy?.spec.pool ?? null) !== null);
  const [pool, setPool] = useState<Pool>(policy?.spec.pool ?? {});
  const [tags, tagsInput] = useTags(policy);
  const spec: Schemas['PolicySpecPatch'] = {
    description,
    scheduler,
    schedulerFlags: [...flags],
    persistence: seconds === 0 ? null : { ...persistenceOptions, timeoutSeconds: seconds },
    forwardingMethod: method,
    health: hasChecks ? health : null,
    pool: hasPool ? pool : null,
  };
  const { dialog, patchOf } = useTwoEditors(policy, { name, tags, spec });
  const save = (attempt: Attempt): Promise<PolicyChange> =>
    policy === null
      ? answerOf(
          api.POST('/api/v1/policies', { params: { query: { dryRun: attempt.dryRun } }, body: { name, tags, spec } }),
        )
      : answerOf(api.PATCH('/api/v1/policies/{id}', { ...patchOf(attempt) }));
  return (
    <FormDialog
      title={policy === null ? t.createTitle : t.editTitle(policy.name)}
      submit={policy === null ? t.create : t.save}
      isFit={name !== ''}
      send={save}
      trial={save}
      onClose={onClose}
      onDone={onDone}
      {...(policy === null ? {} : { about: t.touches(policy.status.virtualServices.length), ...dialog })}
    >
      <TextField
        label={t.name}
        pointer="/name"
        value={name}
        onChange={setName}
        isRequired
        autoFocus={policy === null}
      />
      <TextField label={t.description} pointer="/spec/description" value={description} onChange={setDescription} />
      <Tabs activeKey={tab} onSelect={(_event, key) => setTab(key)} aria-label={t.parts}>
        <Tab eventKey="balancing" title={<TabTitleText>{t.balancing}</TabTitleText>}>
          <div className="stack">
            <SchedulerChoice
              value={scheduler}
              flags={flags}
              onChange={(next, nextFlags) => {
                setScheduler(next);
                setFlags(nextFlags);
              }}
            />
            <PersistenceChoice seconds={seconds} onChange={setSeconds} />
            <MethodChoice method={method} onChange={setMethod} />
            <MoreSettings>
              {seconds > 0 && <PersistenceOptions value={persistenceOptions} onChange={setPersistenceOptions} />}
              {tagsInput}
            </MoreSettings>
          </div>
        </Tab>
        <Tab eventKey="health" title={<TabTitleText>{texts.service.tabs.health}</TabTitleText>}>
          <Part id="policy-checks" label={t.saysChecks} isOn={hasChecks} onSwitch={setHasChecks}>
            <HealthForm value={health} onChange={setHealth} />
          </Part>
        </Tab>
        <Tab eventKey="pool" title={<TabTitleText>{texts.service.tabs.pool}</TabTitleText>}>
          <Part id="policy-pool" label={t.saysPool} isOn={hasPool} onSwitch={setHasPool}>
            <PoolForm value={pool} onChange={setPool} />
          </Part>
        </Tab>
      </Tabs>
    </FormDialog>
  );
}
