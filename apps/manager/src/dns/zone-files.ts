import { describeRemarks, type DnsRecord, DnsFault, examineZoneFile } from '#libs/dns';
import { actions, advise, DomainError } from '#libs/errors';
import { ERRORS_MAX } from '#libs/nest-kit';
import { readField } from './dns-input.js';

const POINTER = '/spec/zoneFile';
const SENTENCES_MAX = 30;

export interface ImportedRecords {
  readonly records: DnsRecord[];
  /** Sentences about the lines that were skipped, or that have another effect here than at the provider. */
  readonly remarks: string[];
}

/** Reads a zone file without its faulty lines. Throws a `DnsFault` if that leaves nothing, as for another zone's file. */
export const readSkippingFaults = (text: string, zone: string): ImportedRecords =>
  skipFaults(examineZoneFile(text, zone));

function skipFaults({ records, faults, notes }: ReturnType<typeof examineZoneFile>): ImportedRecords {
  const skipped = describeRemarks(faults, SENTENCES_MAX);
  if (records.length === 0 && faults.length > 0)
    throw new DnsFault(`no record can be imported. See ${skipped.join('. See ')}`);
  const noted = describeRemarks(notes, SENTENCES_MAX).map((note) => `Note on ${note}.`);
  return { records, remarks: [...skipped.map((fault) => `Skipped ${fault}.`), ...noted] };
}

/** Reads the field `zoneFile` of a request. A refusal names all faulty lines. */
export function readZoneFileField(text: string, zone: string, skipsFaultyLines: boolean): ImportedRecords {
  return readField(POINTER, () => {
    const contents = examineZoneFile(text, zone);
    const { faults } = contents;
    if (skipsFaultyLines || faults.length === 0) return skipFaults(contents);
    const count = faults.length === 1 ? 'One line' : `${faults.length} lines`;
    throw new DomainError('invalid-input', `${count} of the zone file cannot be imported.`, {
      faults: describeRemarks(faults, ERRORS_MAX).map((fault) => ({ pointer: POINTER, message: `${fault}.` })),
      ...advise`Correct the file, or ${actions.repeatWith('skipFaultyLines')} to import the other lines.`,
    });
  });
}
