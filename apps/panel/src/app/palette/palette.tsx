import { Label, Modal, ModalBody, ModalHeader, TextInput } from '@patternfly/react-core';
import { useEffect, useState, type KeyboardEvent, type ReactElement } from 'react';
import { withPanelVerb } from '../../texts/en/search-words.js';
import { texts } from '../../texts/index.js';
import { usePaletteEntries, type Asked } from './entries.js';
import { useObjectEntries } from './object-entries.js';
import { type PaletteEntry, rank } from './rank.js';

const t = texts.palette;
const SHOWN = 12;
const LIST = 'palette-results';

const optionId = (index: number): string => `palette-result-${index}`;

interface PaletteProps {
  readonly onClose: () => void;
  readonly onAsk: (asked: Asked) => void;
}

/** The search palette: type to search, select with the arrow keys, and open with Enter. */
export function Palette({ onClose, onAsk }: PaletteProps): ReactElement {
  const [typed, setTyped] = useState('');
  const [active, setActive] = useState(0);
  const { entries, isLoading } = useObjectEntries(typed);
  const found = rank(usePaletteEntries(typed, entries, onAsk), withPanelVerb(typed), SHOWN);
  const present = Math.min(active, found.length - 1);
  useEffect(() => {
    // The braces matter: in Chrome `scrollIntoView` returns a promise, which React would call as the cleanup function.
    document.getElementById(optionId(present))?.scrollIntoView({ block: 'nearest' });
  }, [present]);
  const choose = (entry: PaletteEntry | undefined): void => {
    if (entry === undefined) return;
    onClose();
    entry.run();
  };
  const press = (event: KeyboardEvent): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step !== undefined && found.length > 0) {
      event.preventDefault();
      setActive((present + step + found.length) % found.length);
    } else if (event.key === 'Enter') {
      event.preventDefault();
      choose(found[present]);
    }
  };
  return (
    <Modal isOpen variant="medium" position="top" onClose={onClose} aria-label={t.label}>
      <ModalHeader title={t.label} description={t.help} />
      <ModalBody>
        <TextInput
          type="search"
          value={typed}
          autoFocus
          autoComplete="off"
          placeholder={t.hint}
          role="combobox"
          aria-label={t.label}
          aria-autocomplete="list"
          aria-expanded={found.length > 0}
          aria-controls={LIST}
          {...(present < 0 ? {} : { 'aria-activedescendant': optionId(present) })}
          onKeyDown={press}
          onChange={(_event, value) => {
            setTyped(value);
            setActive(0);
          }}
        />
        <ul id={LIST} role="listbox" aria-label={t.results} className="palette">
          {found.map((entry, index) => (
            <li
              key={entry.id}
              id={optionId(index)}
              role="option"
              data-entry={entry.id}
              aria-selected={index === present}
              className="palette-entry"
              onClick={() => choose(entry)}
            >
              <Label isCompact variant="outline">
                {entry.label}
              </Label>
              <strong>{entry.title}</strong> <span className="soft palette-detail">{entry.detail}</span>
            </li>
          ))}
        </ul>
        <p role="status">{found.length === 0 && (isLoading ? texts.common.loading : t.nothing)}</p>
      </ModalBody>
    </Modal>
  );
}
