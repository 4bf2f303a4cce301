import { readIpvsadmSave, readKeepalived, readLdirectord, readTable, type Imported } from '#libs/adopt';
import { actions, advise, DomainError, type FieldFault } from '#libs/errors';
import { formatKey } from '#libs/ipvs';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { CreateImport } from './import.dto.js';
import { tableOf, type ReportingDirector } from './director-comparison.js';

/** Rejects fields that do not apply to the source, which would otherwise be ignored silently. */
function idleFaults({ source, text, files, configId }: CreateImport): FieldFault[] {
  const faults: FieldFault[] = [];
  if (source === 'director' && text !== undefined) {
    faults.push({ pointer: '/text', message: 'cannot be used with the source director' });
  }
  if (source !== 'director' && text === undefined) {
    faults.push({ pointer: '/text', message: 'is required and must contain the text of the file' });
  }
  const isKeepalived = source === 'keepalived';
  if (!isKeepalived && files !== undefined) {
    faults.push({ pointer: '/files', message: 'applies only to the source keepalived' });
  }
  if (!isKeepalived && configId !== undefined) {
    faults.push({ pointer: '/configId', message: 'applies only to the source keepalived' });
  }
  return faults;
}

/** Reads the services in the director's kernel that Directorate does not manage. */
function readDirector(directors: readonly ReportingDirector[]): Imported {
  const [director, ...others] = directors;
  if (director === undefined)
    throw new DomainError('conflict', 'The cluster has no director whose table could be imported.');
  if (others.length > 0) {
    throw invalidInput([{ pointer: '/directorId', message: 'is required because the cluster has several directors' }]);
  }
  const { name, report } = director;
  if (report === null) {
    const advice = advise`Check the director ${actions.call('nodes.list')}, then import again.`;
    throw new DomainError('conflict', `${name} has not reported its IPVS table recently.`, advice);
  }
  const foreign = new Set(
    report.virtualServices.filter(({ presence }) => presence === 'foreign').map(({ key }) => formatKey(key)),
  );
  const table = tableOf(report).filter(({ key }) => foreign.has(formatKey(key)));
  return readTable(table, name);
}

/** Reads the services from an uploaded file or from a director's report. */
export function readSource(input: CreateImport, directors: readonly ReportingDirector[]): Imported {
  const faults = idleFaults(input);
  if (faults.length > 0) throw invalidInput(faults);
  const { source, text = '', files, configId } = input;
  switch (source) {
    case 'keepalived':
      return readKeepalived(text, {
        files: Object.fromEntries((files ?? []).map((file) => [file.path, file.text])),
        ...(configId === undefined ? {} : { configId }),
      });
    case 'ldirectord':
      return readLdirectord(text);
    case 'ipvsadm-save':
      return readIpvsadmSave(text);
    case 'director':
      return readDirector(directors);
  }
}
