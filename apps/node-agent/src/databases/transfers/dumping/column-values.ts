import { type Column, hasChoices, isShownRounded, selectUnrounded } from '../../server/columns.js';
import { quoteName } from '../../server/sql.js';

/** An expression to select, and how its result is written in an INSERT. */
export interface ValueForm {
  readonly expression: string;
  readonly style: 'bare' | 'quoted' | 'hex';
}

const NUMBER = /^((tiny|small|medium|big)?int|decimal|double)$/;
/** The server shows these as text that it reads back exactly. */
const PRINTABLE = /^(date|time|datetime|timestamp|year|uuid|inet4|inet6)$/;
/** Every value in these character sets survives the conversion to UTF-8 and back. */
const CONVERTIBLE = /^(utf8|latin1)/;

const bytesOf = (value: string): string => `CONVERT(${value} USING binary)`;

/** Lists the forms of a column's value. The first one that is not NULL counts. */
export function listValueForms(column: Column, isAmbiguous: boolean): ValueForm[] {
  const { type, characterSet } = column;
  const value = quoteName(column.name);
  if (isShownRounded(column)) return [{ expression: selectUnrounded(column, value), style: 'bare' }];
  if (NUMBER.test(type)) return [{ expression: value, style: 'bare' }];
  if (isAmbiguous) return [{ expression: `${value} | 0`, style: 'bare' }];
  if (PRINTABLE.test(type) || CONVERTIBLE.test(characterSet ?? '')) return [{ expression: value, style: 'quoted' }];
  if (characterSet === null || characterSet === 'binary') return [{ expression: value, style: 'hex' }];
  const survives = `${bytesOf(value)} = ${bytesOf(`CONVERT(CONVERT(${value} USING utf8mb4) USING ${characterSet})`)}`;
  return [
    { expression: `if(${survives}, ${value}, NULL)`, style: 'quoted' },
    { expression: `if(${survives}, NULL, ${bytesOf(value)})`, style: 'hex' },
  ];
}

/** Lists expressions that differ for any two values of the column. The server computes checksums from them. */
export function listExactValues(column: Column): string[] {
  const value = quoteName(column.name);
  if (isShownRounded(column)) return [selectUnrounded(column, value)];
  return hasChoices(column) ? [value, `${value} | 0`] : [value];
}
