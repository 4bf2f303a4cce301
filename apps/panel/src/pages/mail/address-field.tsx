import {
  FormSelect,
  FormSelectOption,
  InputGroup,
  InputGroupItem,
  InputGroupText,
  TextInput,
} from '@patternfly/react-core';
import type { ReactElement } from 'react';
import { texts } from '../../texts/index.js';
import { Field } from '../../ui/dialogs/field.js';

const t = texts.mailAddresses;

export interface Address {
  readonly localPart: string;
  readonly domain: string;
}

/** Many people type the whole address into the first input, and phones start it with a capital letter. */
export function completeAddress({ localPart, domain }: Address): Address {
  const typed = localPart.trim().toLowerCase();
  const at = typed.lastIndexOf('@');
  return at === -1
    ? { localPart: typed, domain }
    : { localPart: typed.slice(0, at), domain: typed.slice(at + 1) || domain };
}

interface AddressFieldProps {
  readonly value: Address;
  readonly domains: readonly string[];
  readonly help: string;
  readonly onChange: (value: Address) => void;
}

/** A mail address, as a name and a choice of domains. */
export function AddressField({ value, domains, help, onChange }: AddressFieldProps): ReactElement {
  const completed = completeAddress(value);
  return (
    <Field label={t.address} help={help} pointer="/name" isRequired>
      {({ id, describedBy, isFaulty }) => (
        <InputGroup>
          <InputGroupItem isFill>
            <TextInput
              id={id}
              value={value.localPart}
              placeholder="info"
              size={8}
              autoComplete="off"
              autoCapitalize="none"
              aria-describedby={describedBy}
              validated={isFaulty ? 'error' : 'default'}
              isRequired
              autoFocus
              onChange={(_event, localPart) => onChange({ ...value, localPart })}
              onBlur={() => domains.includes(completed.domain) && onChange(completed)}
            />
          </InputGroupItem>
          <InputGroupText isPlain>@</InputGroupText>
          <InputGroupItem isFill>
            <FormSelect
              aria-label={t.domain}
              value={value.domain}
              onChange={(_event, domain) => onChange({ ...value, domain })}
            >
              {domains.map((domain) => (
                <FormSelectOption key={domain} value={domain} label={domain} />
              ))}
            </FormSelect>
          </InputGroupItem>
        </InputGroup>
      )}
    </Field>
  );
}
