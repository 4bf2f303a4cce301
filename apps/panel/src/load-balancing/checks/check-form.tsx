import { FormSelect, FormSelectOption } from '@patternfly/react-core';
import { useContext, type ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { faultAt, FaultsContext } from '../../ui/dialogs/faults.js';
import { Field, TextField } from '../../ui/dialogs/field.js';
import { ValueFields } from '../../ui/dialogs/value-fields.js';
import { Folded } from '../../ui/folded.js';
import { type CheckKind, listOptionInputs, REQUIRED_INPUTS } from './check-inputs.js';
import {
  CHECK_KINDS,
  KIND_FIELDS,
  type CheckDraft,
  type CheckField,
  readOptions,
  type Check,
  buildCheck,
} from './checks.js';

const t = texts.checks;
const SECURITIES = ['none', 'implicit', 'starttls'] as const;

/** What differs between the things that a health check can be applied to. */
export interface CheckSubject {
  /** The JSON pointer of its health settings. */
  readonly pointer: string;
  readonly kinds: readonly CheckKind[];
  /** The options that the API refuses for it. */
  readonly refusedOptions?: readonly string[];
  /** The label of the choice to have no check. */
  readonly none: string;
  readonly help: Readonly<Record<'none' | 'rise' | 'fall' | 'port', string>>;
}

export const REAL_SERVERS: CheckSubject = {
  pointer: '/spec/health',
  kinds: CHECK_KINDS,
  none: t.kinds.none,
  help: { none: t.help.none, rise: t.riseHelp, fall: t.fallHelp, port: t.portHelp },
};

interface CheckFormProps {
  readonly subject?: CheckSubject;
  /** The index in the subject's list of checks. */
  readonly place?: number;
  readonly draft: CheckDraft;
  readonly onChange: (draft: CheckDraft) => void;
}

/** Edits a health check: its kind, the request that it sends, its timing, and the rise and fall counts. */
export function CheckForm({ draft, onChange, subject = REAL_SERVERS, place = 0 }: CheckFormProps): ReactElement {
  const pointer = `${subject.pointer}/checks/${place}`;
  const pointerTo = (field: string): string => `${pointer}/${field}`;
  const set = (change: Partial<CheckDraft>): void => onChange({ ...draft, ...change });
  const { kind } = draft;
  const [options, check] = [readOptions(draft), buildCheck(draft)];
  const usesTls = kind === 'https' || (check !== null && 'security' in check && (check.security ?? 'none') !== 'none');
  const allOptions = kind === 'none' ? [] : Object.entries(listOptionInputs(kind, usesTls));
  const optionInputs = Object.fromEntries(
    allOptions.filter(([name]) => subject.refusedOptions?.includes(name) !== true),
  );
  const faults = useContext(FaultsContext);
  const bindOptions = {
    pointer,
    value: options,
    onChange: (next: object) => set({ base: { ...next, kind } as Check }),
  };
  return (
    <>
      <Field label={t.kind} help={kind === 'none' ? subject.help.none : t.help[kind]} pointer={pointerTo('kind')}>
        {({ id, describedBy }) => (
          <FormSelect
            id={id}
            value={kind}
            aria-describedby={describedBy}
            onChange={(_event, value) => set({ kind: subject.kinds.find((one) => one === value) ?? 'none' })}
          >
            <FormSelectOption value="none" label={subject.none} />
            {subject.kinds.map((one) => (
              <FormSelectOption key={one} value={one} label={t.kinds[one]} />
            ))}
          </FormSelect>
        )}
      </Field>
      {kind !== 'none' && (
        <>
          <ValueFields inputs={REQUIRED_INPUTS[kind] ?? {}} {...bindOptions} />
          {KIND_FIELDS[kind].map((field) => (
            <KindField
              key={field}
              field={field}
              pointer={pointerTo(field)}
              value={draft.fields[field] ?? ''}
              onChange={(value) => set({ fields: { ...draft.fields, [field]: value } })}
            />
          ))}
          <div className="fields">
            <TextField
              label={t.interval}
              pointer={pointerTo('intervalMs')}
              type={'number'}
              min={0.1}
              value={draft.intervalSeconds}
              onChange={(intervalSeconds) => set({ intervalSeconds })}
            />
            <TextField
              label={t.timeout}
              pointer={pointerTo('timeoutMs')}
              type={'number'}
              min={0.05}
              value={draft.timeoutSeconds}
              onChange={(timeoutSeconds) => set({ timeoutSeconds })}
            />
            <TextField
              label={t.rise}
              pointer={pointerTo('rise')}
              help={subject.help.rise}
              type={'number'}
              min={1}
              value={draft.rise}
              onChange={(rise) => set({ rise })}
            />
            <TextField
              label={t.fall}
              pointer={pointerTo('fall')}
              help={subject.help.fall}
              type={'number'}
              min={1}
              value={draft.fall}
              onChange={(fall) => set({ fall })}
            />
            <TextField
              label={t.port}
              pointer={pointerTo('port')}
              help={subject.help.port}
              type={'number'}
              min={1}
              max={65_535}
              value={draft.port}
              onChange={(port) => set({ port })}
            />
          </div>
          <Folded
            title={texts.rareSettings.check.title}
            summary={texts.rareSettings.check.summary}
            isFaulty={Object.keys(optionInputs).some((name) => faultAt(faults, pointerTo(name)) !== null)}
          >
            <ValueFields inputs={optionInputs} {...bindOptions} />
          </Folded>
        </>
      )}
    </>
  );
}

interface KindFieldProps {
  readonly field: CheckField;
  readonly pointer: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

function KindField({ field, pointer, value, onChange }: KindFieldProps): ReactElement {
  if (field !== 'security') {
    return (
      <TextField
        label={t.fields[field]}
        help={t.fieldsHelp[field]}
        pointer={pointer}
        value={value}
        onChange={onChange}
        {...(field === 'password' ? { type: 'password' } : {})}
      />
    );
  }
  return (
    <Field label={t.fields.security}>
      {({ id }) => (
        <FormSelect id={id} value={value === '' ? 'none' : value} onChange={(_event, next) => onChange(next)}>
          {SECURITIES.map((one) => (
            <FormSelectOption key={one} value={one} label={t.securities[one]} />
          ))}
        </FormSelect>
      )}
    </Field>
  );
}
