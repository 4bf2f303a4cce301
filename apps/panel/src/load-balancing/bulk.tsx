import { Content, FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../api/client.js';
import { texts } from '../texts/index.js';
import { ConfirmDialog } from '../ui/dialogs/confirm-dialog.js';
import { Field } from '../ui/dialogs/field.js';
import { FormDialog } from '../ui/dialogs/form-dialog.js';
import { Loaded } from '../ui/page.js';
import { useTrackOperation } from '../changes/changes.js';
import { Impact } from '../changes/plan.js';
import { useSchedulers, type Service } from './queries.js';

const t = texts.bulk;
const KEEP = 'keep';

interface BulkProps {
  readonly services: readonly Service[];
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Deletes all selected services in one operation, after showing the impact on clients. */
export function BulkDelete({ services, onClose, onDone }: BulkProps): ReactElement {
  const trackOperation = useTrackOperation();
  const ids = services.map(({ id }) => id);
  const send = (query: { dryRun?: boolean; confirmBlastRadius?: boolean }): Promise<Schemas['BulkAnswerView']> =>
    answerOf(api.POST('/api/v1/virtual-services/bulk-delete', { params: { query }, body: { ids } }));
  const preview = useQuery({
    queryKey: ['preview', 'bulk-delete', ids],
    queryFn: () => send({ dryRun: true, confirmBlastRadius: true }),
  });
  return (
    <ConfirmDialog
      title={t.confirm}
      submit={t.delete(services.length)}
      isDanger
      isReady={preview.data !== undefined}
      isFit={!preview.isError}
      typeName={t.word}
      insist={{ codes: ['blast-radius'], text: texts.changes.insist }}
      send={({ over }) => send(over !== null ? { confirmBlastRadius: true } : {})}
      onDone={({ operation }) => {
        trackOperation(operation);
        onDone();
      }}
      onClose={onClose}
      impact={<Loaded query={preview}>{({ impact }) => impact !== null && <Impact impact={impact} />}</Loaded>}
    >
      <Content component="p">{t.deletionOf}</Content>
      <ul className="lines">
        {services.map(({ id, name, key }) => (
          <li key={id}>
            <strong>{key}</strong> <span className="grow">{name}</span>
          </li>
        ))}
      </ul>
    </ConfirmDialog>
  );
}

type Patch = Schemas['VirtualServiceSpecPatch'];

/** Changes the scheduler, persistence or enabled state of all selected services in one operation. */
export function BulkEdit({ services, onClose, onDone }: BulkProps): ReactElement {
  const trackOperation = useTrackOperation();
  const schedulers = useSchedulers();
  const [scheduler, setScheduler] = useState(KEEP);
  const [persistence, setPersistence] = useState(KEEP);
  const [enabled, setEnabled] = useState(KEEP);
  const patchOf = ({ spec }: Service): Patch => ({
    ...(scheduler === KEEP ? {} : { scheduler: scheduler as Schemas['Scheduler'] }),
    // The API replaces the persistence as a whole, and each service has its own prefix length and engine.
    ...(persistence === KEEP
      ? {}
      : { persistence: persistence === '0' ? null : { ...spec.persistence, timeoutSeconds: Number(persistence) } }),
    ...(enabled === KEEP ? {} : { enabled: enabled === 'true' }),
  });
  const items = services.map((service) => ({
    resource: 'virtual-service' as const,
    action: 'update' as const,
    id: service.id,
    body: { spec: patchOf(service) },
  }));
  const body = { title: t.edit(services.length), items };
  const choices: [string, string, (value: string) => void, readonly (readonly [string, string])[]][] = [
    [
      texts.services.scheduler,
      scheduler,
      setScheduler,
      (schedulers.data?.items ?? []).map(({ name, title }) => [name, `${title} (${name})`] as const),
    ],
    [texts.persistence.label, persistence, setPersistence, t.persistence],
    [t.use, enabled, setEnabled, t.uses],
  ];
  return (
    <FormDialog
      title={t.edit(services.length)}
      about={t.editAbout}
      submit={t.save}
      isFit={[scheduler, persistence, enabled].some((choice) => choice !== KEEP)}
      insist={{ codes: ['blast-radius'], text: texts.changes.insist }}
      send={({ over }) =>
        answerOf(
          api.POST('/api/v1/change-sets/apply', {
            params: { query: over !== null ? { confirmBlastRadius: true } : {} },
            body,
          }),
        )
      }
      onDone={({ operation }) => {
        trackOperation(operation);
        onDone();
      }}
      onClose={onClose}
    >
      {choices.map(([label, value, onChange, options]) => (
        <Field key={label} label={label}>
          {({ id }) => (
            <FormSelect id={id} value={value} onChange={(_event, next) => onChange(next)}>
              <FormSelectOption value={KEEP} label={t.keep} />
              {options.map(([option, text]) => (
                <FormSelectOption key={option} value={option} label={text} />
              ))}
            </FormSelect>
          )}
        </Field>
      ))}
    </FormDialog>
  );
}
