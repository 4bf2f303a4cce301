import { Button } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';
import { Choice } from '../ui/dialogs/choices.js';
import { ValueFields, type ValueInputs } from '../ui/dialogs/value-fields.js';
import { type Balancing, findPolicy, persistenceOf, type Policy } from './inheritance.js';
import { PersistenceChoice, SchedulerCards } from './scheduling-choices.js';

const t = texts.policies;
const rare = texts.rareSettings.balancing;

const PERSISTENCE_INPUTS: ValueInputs = {
  prefixLength: { ...rare.prefixLength, type: 'number', min: 1, max: 128 },
  engine: {
    ...rare.engine,
    type: 'choice',
    options: [
      [null, rare.engines.address],
      ['sip', rare.engines.sip],
    ],
  },
};

interface PolicyChoiceProps {
  readonly policies: readonly Policy[];
  readonly value: string | null;
  readonly onChange: (policy: string | null) => void;
}

export function PolicyChoice({ policies, value, onChange }: PolicyChoiceProps): ReactElement {
  const options = policies.map(({ name }) => [name, name] as const);
  return (
    <Choice
      label={t.policy}
      help={t.policyHelp}
      pointer="/spec/policy"
      value={value ?? ''}
      options={[['', t.defaultPolicy(findPolicy(policies, null)?.name ?? '')], ...options]}
      onChange={(name) => onChange(name === '' ? null : name)}
    />
  );
}

interface SettingSourceProps {
  readonly setting: keyof typeof t.settings;
  readonly policy: Policy | undefined;
  readonly isOwn: boolean;
  readonly onInherit: () => void;
}

/** Says whether a setting comes from the policy, and offers to return to the policy if it does not. */
export function SettingSource({ setting, policy, isOwn, onInherit }: SettingSourceProps): ReactElement {
  const [what, name] = [t.settings[setting], policy?.name ?? ''];
  if (!isOwn) return <p className="soft">{t.inherited(what, name)}</p>;
  return (
    <p className="soft">
      {t.overridden(what, name)}{' '}
      <Button variant="link" isInline onClick={onInherit}>
        {t.inherit(what)}
      </Button>
    </p>
  );
}

interface SchedulingFieldsProps {
  readonly value: Balancing;
  readonly policy: Policy | undefined;
  /** The scheduler that the manager chooses instead of the policy's, because directors fail over to each other. */
  readonly failoverScheduler?: Schemas['Scheduler'] | null;
  readonly onChange: (change: Partial<Balancing>) => void;
}

/** The scheduler and the persistence of a service. Each stays inherited until the user changes it. */
export function SchedulingFields({
  value,
  policy,
  failoverScheduler = null,
  onChange,
}: SchedulingFieldsProps): ReactElement {
  return (
    <>
      {failoverScheduler === null ? (
        <SettingSource
          setting="scheduler"
          policy={policy}
          isOwn={value.scheduler !== null}
          onInherit={() => onChange({ scheduler: null })}
        />
      ) : (
        <p className="soft">{t.forFailover(failoverScheduler)}</p>
      )}
      <SchedulerCards
        value={value.scheduler ?? failoverScheduler ?? policy?.spec.scheduler ?? 'wlc'}
        onChange={(scheduler) => onChange({ scheduler })}
      />
      <SettingSource
        setting="persistence"
        policy={policy}
        isOwn={value.persistence !== null}
        onInherit={() => onChange({ persistence: null })}
      />
      <PersistenceChoice value={persistenceOf(value, policy)} onChange={(persistence) => onChange({ persistence })} />
    </>
  );
}

interface PersistenceOptionsProps {
  readonly value: Schemas['PersistenceSpec'];
  readonly onChange: (value: Schemas['PersistenceSpec']) => void;
}

/** The settings of persistence besides its time. */
export function PersistenceOptions(props: PersistenceOptionsProps): ReactElement {
  return <ValueFields inputs={PERSISTENCE_INPUTS} pointer="/spec/persistence" {...props} />;
}
