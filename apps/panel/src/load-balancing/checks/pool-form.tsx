import { Button, Checkbox } from '@patternfly/react-core';
import { useId, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { ValueFields, type ValueInputs } from '../../ui/dialogs/value-fields.js';
import { HealthForm } from './health-form.js';

export type Pool = Schemas['PoolPolicySpec'];
type SorryServer = NonNullable<Pool['sorryServers']>[number];

const t = texts.rareSettings.pool;
const POINTER = '/spec/pool';
const MOST_SORRY_SERVERS = 16;
const NEW_SORRY_SERVER: SorryServer = { address: '', port: 80, forwardingMethod: 'masquerading' };
const PERCENT = { type: 'number', min: 0, max: 100 } as const;

const RULE_INPUTS: ValueInputs = {
  quorum: {
    ...t.quorum,
    type: 'group',
    initial: { weight: 2 },
    inputs: {
      weight: { ...t.weight, type: 'number', min: 1 },
      hysteresis: { ...t.hysteresis, type: 'number', min: 0, usual: 0 },
    },
  },
  watermarks: {
    ...t.watermarks,
    type: 'group',
    initial: { lowPercent: 30, highPercent: 60 },
    inputs: { lowPercent: { ...t.lowPercent, ...PERCENT }, highPercent: { ...t.highPercent, ...PERCENT } },
  },
  slowStart: {
    ...t.slowStart,
    type: 'group',
    inputs: {
      seconds: { ...t.seconds, type: 'number', min: 1, max: 3600, usual: 30 },
      fromPercent: { ...t.fromPercent, ...PERCENT, min: 1, usual: 10 },
    },
  },
  feedback: {
    ...t.feedback,
    type: 'group',
    inputs: {
      minPercent: { ...t.minPercent, ...PERCENT, min: 1, usual: 25 },
      maxPercent: { ...t.maxPercent, type: 'number', min: 100, max: 1000, usual: 150 },
      stepPercent: { ...t.stepPercent, ...PERCENT, min: 1, usual: 10 },
      intervalSeconds: { ...t.intervalSeconds, type: 'number', min: 1, max: 300, usual: 5 },
    },
  },
  panicPercent: { ...t.panicPercent, ...PERCENT, usual: 1 },
};

const SORRY_INPUTS: ValueInputs = {
  address: { label: texts.servers.address, type: 'text' },
  port: { label: texts.servers.port, type: 'number', min: 0, max: 65_535 },
  forwardingMethod: { label: texts.servers.method, type: 'choice', options: Object.entries(texts.servers.methods) },
  weight: { label: texts.servers.weight, type: 'number', min: 1, usual: 1 },
};

interface SorryFieldsProps {
  readonly place: number;
  readonly server: SorryServer;
  /** Null removes the server. */
  readonly onChange: (server: SorryServer | null) => void;
}

function SorryFields({ place, server, onChange }: SorryFieldsProps): ReactElement {
  const id = useId();
  const pointer = `${POINTER}/sorryServers/${place}`;
  const { health = null } = server;
  return (
    <fieldset className="framed stack">
      <legend>{t.sorryAt(place + 1)}</legend>
      <div className="fields">
        <ValueFields inputs={SORRY_INPUTS} pointer={pointer} value={server} onChange={onChange} />
      </div>
      <Checkbox
        id={id}
        label={t.checksSorry}
        isChecked={health !== null}
        onChange={(_event, isOn) => onChange({ ...server, health: isOn ? { checks: [{ kind: 'tcp' }] } : null })}
      />
      {health !== null && (
        <HealthForm
          pointer={`${pointer}/health`}
          value={health}
          onChange={(next) => onChange({ ...server, health: next })}
        />
      )}
      <div>
        <Button variant="link" isInline isDanger onClick={() => onChange(null)}>
          {t.removeSorry(place + 1)}
        </Button>
      </div>
    </fieldset>
  );
}

/** Edits the rules that a pool applies when real servers fail or recover. */
export function PoolForm({ value, onChange }: { value: Pool; onChange: (value: Pool) => void }): ReactElement {
  const { sorryServers = [] } = value;
  const replace = (place: number, server: SorryServer | null): void =>
    onChange({
      ...value,
      sorryServers: [...sorryServers.slice(0, place), ...(server ? [server] : []), ...sorryServers.slice(place + 1)],
    });
  return (
    <>
      <ValueFields inputs={RULE_INPUTS} pointer={POINTER} value={value} onChange={onChange} />
      <p className="soft">{t.sorryAbout}</p>
      {sorryServers.map((server, place) => (
        <SorryFields key={place} place={place} server={server} onChange={(next) => replace(place, next)} />
      ))}
      {sorryServers.length < MOST_SORRY_SERVERS && (
        <div>
          <Button variant="secondary" size="sm" onClick={() => replace(sorryServers.length, NEW_SORRY_SERVER)}>
            {t.addSorry}
          </Button>
        </div>
      )}
    </>
  );
}
