import { Button, Modal, ModalBody, ModalFooter, ModalHeader } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useId, useState } from 'react';
import type { NamedObject } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { Loaded } from '../../ui/page.js';
import { SearchField } from '../../ui/table/search-field.js';

const t = texts.smsBlocked;
/** A list can have 100,000 entries. */
const SHOWN_COUNT = 200;

/** Finds the entries that contain the typed digits, and the prefixes that block such a number. */
function findEntries(entries: readonly string[], typed: string): readonly string[] {
  const digits = typed.replaceAll(/\D/g, '').replace(/^0+/, '');
  return entries.filter(
    (entry) => entry.includes(digits) || (entry.endsWith('*') && digits.startsWith(entry.slice(0, -1))),
  );
}

function Entries({ entries }: { entries: readonly string[] }): ReactElement {
  if (entries.length === 0) return <p className="soft">{t.noMatch}</p>;
  return (
    <>
      <p className="soft" role="status">
        {t.shown(Math.min(entries.length, SHOWN_COUNT), entries.length)}
      </p>
      {/* The keyboard needs a stop in order to scroll a long list. */}
      <ul aria-label={t.count} tabIndex={0} style={{ columns: '10rem' }}>
        {entries.slice(0, SHOWN_COUNT).map((entry) => (
          <li key={entry}>+{entry}</li>
        ))}
      </ul>
    </>
  );
}

/** Shows and searches the numbers of a block list. */
export function BlockedNumbersDialog({ list, onClose }: { list: NamedObject; onClose: () => void }): ReactElement {
  const id = useId();
  const [typed, setTyped] = useState('');
  const query = useQuery({
    queryKey: ['sms-block-list', list.id, list.revision],
    queryFn: () => answerOf(api.GET('/api/v1/sms/block-lists/{id}', { params: { path: { id: list.id } } })),
  });
  return (
    <Modal isOpen variant="medium" onClose={onClose} aria-labelledby={`${id}-title`}>
      <ModalHeader title={t.editTitle(list.name)} labelId={`${id}-title`} />
      <ModalBody>
        <div className="stack">
          <SearchField label={t.find} value={typed} onChange={setTyped} />
          <Loaded query={query}>{({ spec }) => <Entries entries={findEntries(spec.entries, typed)} />}</Loaded>
        </div>
      </ModalBody>
      <ModalFooter>
        <Button onClick={onClose}>{t.close}</Button>
      </ModalFooter>
    </Modal>
  );
}
