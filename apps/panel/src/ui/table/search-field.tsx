import { SearchInput } from '@patternfly/react-core';
import type { ReactElement } from 'react';

interface SearchFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (text: string) => void;
}

export function SearchField({ label, value, onChange }: SearchFieldProps): ReactElement {
  return (
    <SearchInput
      className="search-field"
      aria-label={label}
      placeholder={label}
      value={value}
      onChange={(_event, text) => onChange(text)}
      onClear={() => onChange('')}
    />
  );
}
