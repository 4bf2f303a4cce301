import { applyDecorators, StreamableFile } from '@nestjs/common';
import { ApiOkResponse, ApiProduces } from '@nestjs/swagger';
import papaparse from 'papaparse';

export const ProducesCsv = (): MethodDecorator =>
  applyDecorators(
    ApiProduces('text/csv'),
    ApiOkResponse({ description: 'A CSV file in UTF-8.', content: { 'text/csv': { schema: { type: 'string' } } } }),
  );

/** A cell that a spreadsheet would evaluate gets a leading apostrophe. The byte order mark makes Excel read UTF-8. */
export function toCsvFile<Row extends object>(
  name: string,
  fields: (keyof Row & string)[],
  rows: readonly Row[],
): StreamableFile {
  const cells = [fields, ...rows.map((row) => fields.map((field) => row[field]))];
  const text = papaparse.unparse<unknown[]>(cells, { escapeFormulae: /^[=+\-@\t\r]/ });
  return new StreamableFile(Buffer.from(`\ufeff${text}\r\n`), {
    type: 'text/csv; charset=utf-8',
    disposition: `attachment; filename="${name}"`,
  });
}
