import type { ReactElement } from 'react';
import { ApiProblem, type Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';
import { Choice } from '../dialogs/choices.js';

/** Empty until the user has chosen. */
export type ZipEncoding = Schemas['ZipEncoding'] | '';

const t = texts.encodings;
const LANGUAGES: Record<Schemas['ZipEncoding'], string> = t.zip.languages;
const OPTIONS = (Object.entries(LANGUAGES) as [ZipEncoding, string][]).map(
  ([name, language]) => [name, t.option(language, name)] as const,
);

export const needsEncoding = (error: unknown): boolean =>
  error instanceof ApiProblem && error.code === 'encoding-required';

/** Asks for the encoding of the names in a ZIP archive. */
export function ZipEncodingChoice(props: { value: ZipEncoding; onChange: (value: ZipEncoding) => void }): ReactElement {
  const options = [['', t.zip.choose] as const, ...OPTIONS];
  return <Choice label={t.zip.label} help={t.zip.help} pointer="/encoding" options={options} {...props} />;
}
