import {
  Button,
  Card,
  CardBody,
  CardHeader,
  CardTitle,
  HelperText,
  HelperTextItem,
  Radio,
  TextInput,
} from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../texts/index.js';
import { useFault } from '../ui/dialogs/faults.js';
import { Loaded } from '../ui/page.js';
import { useSchedulers, useTemplates } from './queries.js';

type Scheduler = Schemas['Scheduler'];
const t = texts.policies;
/** The schedulers that most users need. The others are shown after one more click. */
const COMMON: readonly Scheduler[] = ['wlc', 'lc', 'wrr', 'rr', 'mh', 'sh'];

interface SchedulerCardsProps {
  readonly value: Scheduler;
  readonly onChange: (value: Scheduler) => void;
}

/** Lets the user choose a scheduler, with one card per scheduler that explains when to use it. */
export function SchedulerCards({ value, onChange }: SchedulerCardsProps): ReactElement {
  const schedulers = useSchedulers();
  const [isAll, setAll] = useState(false);
  return (
    <Loaded query={schedulers}>
      {({ items, isPaired }) => (
        <div role="radiogroup" aria-label={t.label}>
          <div className="cards">
            {[...items]
              .filter(({ name }) => isAll || COMMON.includes(name) || name === value)
              .sort((one, other) => rank(one.name) - rank(other.name))
              .map(({ name, title, bestWhen, atTakeover, available }) => (
                <Card key={name} id={`policy-${name}`} isCompact isSelectable isSelected={name === value}>
                  <CardHeader
                    selectableActions={{
                      selectableActionId: `policy-${name}-input`,
                      selectableActionAriaLabelledby: `policy-${name}-title`,
                      name: 'policy',
                      variant: 'single',
                      onChange: () => onChange(name),
                    }}
                  >
                    <CardTitle component="h3" id={`policy-${name}-title`}>
                      {title} <span className="soft">{name}</span>
                    </CardTitle>
                  </CardHeader>
                  <CardBody>
                    {bestWhen}
                    {isPaired && (
                      <p>
                        <strong>{t.atTakeover}</strong> {atTakeover}
                      </p>
                    )}
                    {available === false && <p>{t.missing}</p>}
                  </CardBody>
                </Card>
              ))}
          </div>
          {!isAll && (
            <Button variant="link" isInline onClick={() => setAll(true)}>
              {t.all(items.length)}
            </Button>
          )}
        </div>
      )}
    </Loaded>
  );
}

function rank(name: Scheduler): number {
  const at = COMMON.indexOf(name);
  return at === -1 ? COMMON.length : at;
}

/** The longest persistence timeout: 31 days, the same limit as in ipvsadm. */
const LONGEST_SECONDS = 2_678_400;

interface PersistenceChoiceProps {
  /** The persistence timeout in seconds. 0 turns persistence off. */
  readonly value: number;
  readonly onChange: (seconds: number) => void;
}

/** Lets the user choose how long a client stays on the same real server: a preset or a custom timeout. */
export function PersistenceChoice({ value, onChange }: PersistenceChoiceProps): ReactElement {
  const templates = useTemplates();
  const presets = templates.data?.persistencePresets ?? [];
  const refused = useFault('/spec/persistence');
  const fault = value > LONGEST_SECONDS ? texts.dialogs.range(1, LONGEST_SECONDS) : refused;
  const [isOwn, setOwn] = useState(false);
  const isCustom = isOwn || (presets.length > 0 && !presets.some(({ seconds }) => seconds === value));
  return (
    <fieldset className="plain radios">
      <legend className="pf-v6-c-form__label-text">{texts.persistence.label}</legend>
      {presets.map(({ seconds, title, description }) => (
        <Radio
          key={seconds}
          id={`persistence-${seconds}`}
          name="persistence"
          label={title}
          description={description}
          isChecked={!isCustom && seconds === value}
          onChange={() => {
            setOwn(false);
            onChange(seconds);
          }}
        />
      ))}
      <Radio
        id="persistence-custom"
        name="persistence"
        label={texts.persistence.custom}
        isChecked={isCustom}
        onChange={() => setOwn(true)}
        body={
          isCustom && (
            <TextInput
              type="number"
              min={1}
              max={LONGEST_SECONDS}
              validated={fault === null ? 'default' : 'error'}
              aria-label={texts.persistence.seconds}
              value={value}
              onChange={(_event, text) => onChange(Math.max(0, Math.floor(Number(text))))}
            />
          )
        }
      />
      {fault !== null && (
        <HelperText>
          <HelperTextItem variant="error">{fault}</HelperTextItem>
        </HelperText>
      )}
      {value > 0 && <p className="soft">{texts.persistence.drained}</p>}
    </fieldset>
  );
}
