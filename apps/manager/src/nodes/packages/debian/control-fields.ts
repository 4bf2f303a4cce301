import { PackageFault } from './package-fault.js';

/** The fields of a control file, by their names in lower case. */
export type ControlFields = ReadonlyMap<string, string>;

/** Parses the single paragraph of a package's control file. See deb822(5). */
export function parseControl(text: string): ControlFields {
  const fields = new Map<string, string>();
  for (const field of text.trimEnd().split(/\n(?![ \t]+\S)/)) {
    const [, name, value = ''] = /^([A-Za-z][\w-]*):((?:[\t\n]|\P{Cc})*)$/u.exec(field) ?? [];
    if (name === undefined || fields.has(name.toLowerCase()))
      throw new PackageFault('is damaged: its control file is malformed');
    fields.set(name.toLowerCase(), value.trim());
  }
  return fields;
}
