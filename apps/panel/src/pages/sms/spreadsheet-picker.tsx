import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useMemo } from 'react';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { Field } from '../../ui/dialogs/field.js';
import { decodeFile, type PickedFile, readPickedFile } from '../../ui/files/decode-file.js';
import { FileButton } from '../../ui/files/file-button.js';

interface SpreadsheetPickerProps {
  /** Where the request has the file's text. */
  readonly pointer: string;
  readonly file: PickedFile | null;
  readonly onChange: (file: PickedFile) => void;
}

const t = texts.smsBlocked;
const words = texts.encodings;
const ENCODINGS = Object.entries(words.text.languages).map(
  ([name, language]) => [name, words.option(language, name)] as const,
);
const SAMPLE_LENGTH = 120;

/** Returns the text around the first character that depends on the encoding. */
function findSample(text: string): string {
  const at = Math.max(0, text.search(/[^\t\r\n -~]/));
  const start = Math.max(text.lastIndexOf('\n', at) + 1, at - SAMPLE_LENGTH / 2);
  return text.slice(start, start + SAMPLE_LENGTH).replace(/[\r\n].*/s, '');
}

/** Lets the user choose a CSV file, and its encoding if that is not UTF-8. */
export function SpreadsheetPicker({ pointer, file, onChange }: SpreadsheetPickerProps): ReactElement {
  const reading = useMutation({ mutationFn: readPickedFile, onSuccess: (picked) => onChange(picked) });
  const text = useMemo(() => (file === null ? '' : decodeFile(file)), [file]);
  return (
    <Field label={t.fileLabel} pointer={pointer} fault={reading.error?.message ?? null}>
      {({ describedBy }) => (
        <div className="stack" role="group" aria-label={t.fileLabel} aria-describedby={describedBy}>
          <div className="try-now">
            <FileButton variant="secondary" onChoose={([chosen]) => reading.mutate(chosen)}>
              {t.file}
            </FileButton>
            <span className="soft">{file?.name ?? t.fileHelp}</span>
          </div>
          {file !== null && (file.encoding !== 'utf-8' || /[\0\uFFFD]/.test(text)) && (
            <Choice
              label={words.text.label}
              help={words.text.help(findSample(text))}
              value={file.encoding}
              options={ENCODINGS}
              onChange={(encoding) => onChange({ ...file, encoding })}
            />
          )}
        </div>
      )}
    </Field>
  );
}
