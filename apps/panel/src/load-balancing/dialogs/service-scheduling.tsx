import type { ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { Ticks } from '../../ui/dialogs/choices.js';
import { PersistenceOptions, SchedulingFields } from '../balancing-fields.js';
import { persistenceOf, type Policy } from '../inheritance.js';
import { useSchedulers } from '../queries.js';
import type { InheritableDraft } from './service-changes.js';

interface ServiceSchedulingProps {
  readonly draft: InheritableDraft;
  readonly policy: Policy | undefined;
  readonly onChange: (change: Partial<InheritableDraft>) => void;
}

/** The scheduler and the persistence of a service, with their options. A changed option overrides the whole setting. */
export function ServiceScheduling({ draft, policy, onChange }: ServiceSchedulingProps): ReactElement {
  const schedulers = useSchedulers().data?.items ?? [];
  const listFlags = (scheduler: string | null) => schedulers.find(({ name }) => name === scheduler)?.flags ?? [];
  const scheduler = draft.scheduler ?? policy?.spec.scheduler ?? 'wlc';
  const flags = (draft.scheduler === null ? policy?.spec.schedulerFlags : draft.schedulerFlags) ?? [];
  const persistence = persistenceOf(draft, policy);
  const options = (draft.persistence === null ? policy?.spec.persistence : draft.persistenceOptions) ?? {};
  return (
    <>
      <SchedulingFields
        value={draft}
        policy={policy}
        onChange={(change) =>
          onChange({
            ...change,
            ...(change.scheduler !== undefined && {
              schedulerFlags: flags.filter((flag) => listFlags(change.scheduler ?? null).includes(flag)),
            }),
            ...(change.persistence !== undefined && { persistenceOptions: options }),
          })
        }
      />
      {persistence > 0 && (
        <PersistenceOptions value={options} onChange={(next) => onChange({ persistence, persistenceOptions: next })} />
      )}
      {listFlags(scheduler).length > 0 && (
        <Ticks
          {...texts.rareSettings.balancing.flags}
          pointer="/spec/schedulerFlags"
          options={listFlags(scheduler).map((flag) => [flag, flag] as const)}
          chosen={flags}
          onChange={(chosen) => onChange({ scheduler, schedulerFlags: [...chosen] })}
        />
      )}
    </>
  );
}
