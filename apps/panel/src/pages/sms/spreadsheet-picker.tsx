import { Button } from '@patternfly/react-core';
import { type ReactElement, useRef } from 'react';
import { texts } from '../../texts/index.js';

const t = texts.smsBlocked;

/** Reads a file as UTF-8, or as UTF-16 if it has that byte order mark, because spreadsheets also export UTF-16. */
export async function readText(file: File): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const [first, second] = bytes;
  const encoding =
    first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding).decode(bytes);
}

export function SpreadsheetPicker({
  file,
  onChange,
}: {
  file: File | null;
  onChange: (file: File | null) => void;
}): ReactElement {
  const files = useRef<HTMLInputElement>(null);
  return (
    <div className="try-now">
      <input
        ref={files}
        type="file"
        hidden
        onChange={({ target }) => {
          onChange(target.files?.[0] ?? null);
          target.value = '';
        }}
      />
      <Button variant="secondary" size="sm" onClick={() => files.current?.click()}>
        {t.file}
      </Button>
      <span className="soft">{file?.name ?? t.fileHelp}</span>
    </div>
  );
}
