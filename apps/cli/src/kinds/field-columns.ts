import type { NamedObject } from '#libs/api-client';
import { fieldsOf, type Kind } from '#libs/kinds';
import { megabytesText } from '../output/sizes.js';
import { shownState } from '../output/summary.js';
import type { Column } from '../output/table.js';
import { isSizeField } from './size-flags.js';

type Listed = NamedObject & { readonly site?: string; readonly spec: object };

/** The default columns of a kind: the site that owns an object, its name, and the fields that are marked as columns. */
export function fieldColumns(kind: Kind): Column<Listed>[] {
  return [
    ...(kind.owner === undefined ? [] : [{ heading: 'SITE', cell: ({ site }: Listed) => site }]),
    { heading: 'NAME', cell: ({ name }) => name },
    ...fieldsOf(kind)
      .filter(([, field]) => field.isColumn === true)
      .map(([name, field]) => ({
        heading: field.label.replace(' (MiB)', '').toUpperCase(),
        cell: ({ spec }: Listed): unknown => {
          const value: unknown = Reflect.get(spec, name);
          if (isSizeField(name) && typeof value === 'number') return value === 0 ? 'none' : megabytesText(value);
          return value ?? ('nullMeans' in field ? field.nullMeans : null);
        },
      })),
  ];
}

export const STATUS_COLUMNS: readonly Column<{
  readonly status: { readonly state: string; readonly reason: string };
}>[] = [
  { heading: 'STATE', cell: ({ status }) => shownState(status) },
  { heading: 'REASON', cell: ({ status }) => status.reason },
];
