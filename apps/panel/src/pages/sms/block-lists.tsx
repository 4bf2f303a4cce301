import { Button, TextArea } from '@patternfly/react-core';
import { BanIcon } from '@patternfly/react-icons';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import { Field, TextField } from '../../ui/dialogs/field.js';
import { decodeFile, type PickedFile } from '../../ui/files/decode-file.js';
import type { Column } from '../../ui/table/columns.js';
import { wordsIn } from '../../ui/typed.js';
import { BlockedNumbersDialog } from './blocked-numbers.js';
import { SpreadsheetPicker } from './spreadsheet-picker.js';

type List = Schemas['SmsBlockListItemView'];
const t = texts.smsBlocked;

function NumbersButton({ list }: { list: List }): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button variant="link" isInline onClick={() => setOpen(true)}>
        {t.show(list.status.count)}
      </Button>
      {isOpen && <BlockedNumbersDialog list={list} onClose={() => setOpen(false)} />}
    </>
  );
}

const COLUMNS: readonly Column<List>[] = [
  { heading: t.name, value: ({ name }) => name, cell: ({ name }) => <strong>{name}</strong> },
  { heading: t.count, value: ({ status }) => status.count, cell: (list) => <NumbersButton list={list} /> },
];

function BlockListForm({ present, onClose }: { present: List | null; onClose: () => void }): ReactElement {
  const [added, setAdded] = useState('');
  const [file, setFile] = useState<PickedFile | null>(null);
  const [taken, setTaken] = useState('');
  const wanted = { added: added.trim(), ...(taken.trim() === '' ? {} : { removed: wordsIn(taken) }) };
  return (
    <KindForm<Schemas['SmsBlockListSpecPatch']>
      kind={kindOf('sms-block-list')}
      words={t}
      present={present}
      spec={wanted}
      readMore={() => Promise.resolve(file === null ? {} : { file: decodeFile(file) })}
      onClose={onClose}
    >
      <Field label={t.numbers} help={t.numbersHelp} pointer="/spec/added">
        {({ id, describedBy }) => (
          <TextArea
            id={id}
            aria-describedby={describedBy}
            rows={4}
            resizeOrientation="vertical"
            placeholder="+44 7700 900123"
            value={added}
            onChange={(_event, text) => setAdded(text)}
          />
        )}
      </Field>
      <SpreadsheetPicker pointer="/spec/file" file={file} onChange={setFile} />
      {present !== null && (
        <TextField label={t.taken} help={t.takenHelp} value={taken} onChange={setTaken} pointer="/spec/removed" />
      )}
    </KindForm>
  );
}

/** The SMS → Block lists page. */
export function SmsBlockListsPage(): ReactElement {
  return (
    <KindPage
      kind={kindOf('sms-block-list')}
      words={t}
      icon={BanIcon}
      columns={COLUMNS}
      form={(present, onClose) => <BlockListForm present={present} onClose={onClose} />}
    />
  );
}
