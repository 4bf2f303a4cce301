import { DescriptionList } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useTrackOperation } from '../../changes/changes.js';
import { useTwoEditors } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { Choice, Ticks } from '../../ui/dialogs/choices.js';
import { Field, TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { Fact } from '../../ui/fact.js';

type Weekday = Schemas['DrillSchedule']['weekday'];
const t = texts.redundancy;
const DAYS = [['none', t.noDrill] as const, ...(Object.entries(t.weekdays) as [Weekday, string][])];
const HOURS = Array.from({ length: 24 }, (_, hour) => [String(hour), `${hour}:00`] as const);
const ROUTER_OPTIONS = [
  ['usesVirtualMac', texts.failover.usesVirtualMac],
  ['checksRouter', texts.failover.checksRouter],
] as const;
type RouterOption = (typeof ROUTER_OPTIONS)[number][0];

/** Edits the failover settings, and shows the resulting failover time. */
export function SettingsDialog({
  present,
  onClose,
}: {
  present: Schemas['RedundancyView'];
  onClose: () => void;
}): ReactElement {
  const [{ spec, status }] = useState(present);
  const [seconds, setSeconds] = useState(spec.outageToleranceSeconds);
  const [weekday, setWeekday] = useState<Weekday | 'none'>(spec.drill?.weekday ?? 'none');
  const [hour, setHour] = useState(String(spec.drill?.hourUtc ?? 3));
  const [chosen, setChosen] = useState<readonly RouterOption[]>(
    ROUTER_OPTIONS.flatMap(([name]) => (spec[name] === true ? name : [])),
  );
  const [movable, setMovable] = useState(spec.movableAddresses?.join(', ') ?? '');
  const trackOperation = useTrackOperation();
  // Each extra second of tolerance makes the lease, and therefore the failover, one second longer.
  const longer = seconds - spec.outageToleranceSeconds;
  const drill = weekday === 'none' ? null : { weekday, hourUtc: Number(hour) };
  const { dialog, onlyPatchOf } = useTwoEditors(present, {
    spec: {
      outageToleranceSeconds: seconds,
      drill,
      usesVirtualMac: chosen.includes('usesVirtualMac'),
      checksRouter: chosen.includes('checksRouter'),
      movableAddresses: movable.match(/[^\s,]+/g) ?? [],
    },
  });
  return (
    <FormDialog
      size="small"
      title={t.settings}
      submit={t.save}
      {...dialog}
      send={(attempt) => answerOf(api.PATCH('/api/v1/redundancy', onlyPatchOf(attempt)))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <Field
        label={`${t.tolerance}: ${t.seconds(seconds)}`}
        help={t.toleranceHelp}
        pointer="/spec/outageToleranceSeconds"
      >
        {({ id, describedBy }) => (
          <input
            id={id}
            className="slider"
            type="range"
            min={5}
            max={300}
            value={seconds}
            aria-describedby={describedBy}
            onChange={({ target }) => setSeconds(target.valueAsNumber)}
          />
        )}
      </Field>
      <DescriptionList isCompact>
        <Fact term={t.takeover}>
          <output>{t.takes(status.takeover.usualSeconds + longer, status.takeover.worstSeconds + longer)}</output>
        </Fact>
      </DescriptionList>
      <Choice label={t.drill} help={t.drillHelp} value={weekday} options={DAYS} onChange={setWeekday} />
      {drill !== null && <Choice label={t.hour} value={hour} options={HOURS} onChange={setHour} />}
      <Ticks label={t.roleAddresses} options={ROUTER_OPTIONS} chosen={chosen} onChange={setChosen} />
      <TextField
        label={t.movable}
        help={t.movableHelp}
        pointer="/spec/movableAddresses"
        value={movable}
        onChange={setMovable}
      />
    </FormDialog>
  );
}
