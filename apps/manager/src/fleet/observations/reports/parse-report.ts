import { machineReportFrame, observedVirtualService, report, type MachineReport, type Report } from '#libs/contracts';
import { z } from 'zod';
import { TimeSlice } from '../../../platform/common/time-slice.js';

const LONGEST_REPORT = 8 * 1024 * 1024;
/**
 * Matches the JSON escapes that PostgreSQL's jsonb rejects: NUL and lone surrogates
 * (postgresql.org/docs/current/datatype-json.html). The pattern allows an even number of backslashes before the escape,
 * because those stand for literal backslashes.
 */
const UNSTORABLE = /(?<!\\)((?:\\\\)*)\\u(?:0000|d[89a-f][0-9a-f]{2})/gi;

const LONGEST_REASON = 300;

export interface InvalidReport {
  readonly kind: 'invalid';
  /** Completes the sentence "The report was dropped because …". */
  readonly reason: string;
}

/** Parses one node report into a value that PostgreSQL can store. */
export async function parseReport(text: string | null): Promise<Report | InvalidReport> {
  if (text === null) return invalid('it cannot be stored');
  if (text.length > LONGEST_REPORT) return invalid('it is larger than 8 MiB');
  try {
    const value = storable(text);
    if (isOfKind(value, 'machine')) return await parseMachineReport(value);
    const parsed = report.safeParse(value);
    return parsed.success ? parsed.data : invalidField(parsed.error);
  } catch {
    return invalid('it is not valid JSON');
  }
}

const invalid = (reason: string): InvalidReport => ({ kind: 'invalid', reason });

/** Field names can come from the node, so the text is limited to one short line of ASCII. */
function invalidField({ issues: [issue] }: z.ZodError, parent: readonly PropertyKey[] = []): InvalidReport {
  const field = [...parent, ...(issue?.path ?? [])].map(String).join('.');
  const reason = `${field === '' ? 'it' : `the field ${field}`} is invalid (${issue?.message ?? 'unknown'})`;
  return invalid(reason.slice(0, LONGEST_REASON).replace(/[^\x20-\x7e]/g, '?'));
}

const isOfKind = (value: unknown, kind: Report['kind']): boolean =>
  typeof value === 'object' && value !== null && 'kind' in value && value.kind === kind;

/** Validates one service at a time and yields in between, so that large director reports do not block requests. */
async function parseMachineReport(value: unknown): Promise<MachineReport | InvalidReport> {
  const slice = new TimeSlice();
  const frame = machineReportFrame.safeParse(value);
  if (!frame.success) return invalidField(frame.error);
  const virtualServices: MachineReport['virtualServices'] = [];
  for (const service of frame.data.virtualServices) {
    const parsed = observedVirtualService.safeParse(service);
    if (!parsed.success) return invalidField(parsed.error, ['virtualServices', virtualServices.length]);
    virtualServices.push(parsed.data);
    if (slice.isOver) await slice.yieldToEventLoop();
  }
  return { ...frame.data, virtualServices };
}

function storable(text: string): unknown {
  const value: unknown = JSON.parse(text);
  if (!text.includes('\\u')) return value;
  // JSON.stringify writes NUL and lone surrogates as escapes, but leaves valid surrogate pairs as they are. The pattern
  // therefore replaces only the characters that PostgreSQL cannot store.
  return JSON.parse(JSON.stringify(value).replace(UNSTORABLE, '$1\ufffd'));
}
