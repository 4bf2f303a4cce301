import { type ReactElement, useState } from 'react';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';

interface VirtualIpFieldProps {
  readonly label: string;
  readonly pointer: string;
  readonly options: readonly (readonly [value: string, text: string])[];
  readonly value: string;
  readonly onChange: (address: string) => void;
}

const t = texts.sites;
const NEW = 'new';

/** Lets the user choose one of the cluster's virtual IPs, or enter a new one. */
export function VirtualIpField({ label, pointer, options, value, onChange }: VirtualIpFieldProps): ReactElement {
  const [isNew, setNew] = useState(false);
  const choose = (chosen: string): void => {
    setNew(chosen === NEW);
    onChange(chosen === NEW ? '' : chosen);
  };
  return (
    <>
      <Choice
        label={label}
        {...(!isNew && { pointer })}
        value={isNew ? NEW : value}
        options={[...options, [NEW, t.otherIp]]}
        onChange={choose}
      />
      {isNew && (
        <TextField
          label={t.newIp}
          help={t.newIpHelp}
          pointer={pointer}
          placeholder="192.0.2.80"
          value={value}
          onChange={(text) => onChange(text.trim())}
        />
      )}
    </>
  );
}
