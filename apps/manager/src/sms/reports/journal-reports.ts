import { Injectable } from '@nestjs/common';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { SmsUnmatchedReceiptView, SmsUsageQuery, SmsUsageRow } from './report.dto.js';

const USAGE_ROWS_MAX = 100_000;
const LAST_DAY = `coalesce($2::date, (now() AT TIME ZONE 'UTC')::date)`;
const USAGE = `SELECT day::text, CASE kind WHEN 'sent' THEN 'link' ELSE 'account' END AS kind,
    coalesce(account.name, link.name, subject) AS name, sum(messages)::float8 AS messages, sum(parts)::float8 AS parts,
    sum(parts * (link.spec ->> 'cost')::numeric)::float8 AS cost
  FROM sms.count LEFT JOIN sms_account account ON account.id = subject LEFT JOIN sms_link link ON link.id = subject
  WHERE kind <> 'removed' AND day BETWEEN coalesce($1::date, ${LAST_DAY} - 30) AND ${LAST_DAY}
  GROUP BY 1, 2, 3 ORDER BY 1 DESC, 2, 3 LIMIT ${USAGE_ROWS_MAX + 1}`;

/** The id begins with the time, so it sorts as the list does. */
const UNMATCHED = `SELECT * FROM (
    SELECT to_char(at AT TIME ZONE 'UTC', 'YYYYMMDDHH24MISSUS') || md5(link_id || provider_id) AS id, at,
      coalesce((SELECT name FROM sms_link WHERE sms_link.id = link_id), link_id) AS link,
      CASE WHEN forms = '{}' THEN 'unreadable' ELSE 'no-such-message' END AS problem,
      CASE WHEN forms = '{}' THEN provider_id
        ELSE concat_ws(', ', 'id ' || provider_id, receipt ->> 'state', 'to ' || nullif(receipt ->> 'to', '')) END AS text
    FROM sms.unmatched_receipt) AS listed
  WHERE $1::text IS NULL OR id < $1 ORDER BY at DESC, id DESC LIMIT $2`;

/** Reads the usage and the unmatched receipts from the journal. */
@Injectable()
export class JournalReports {
  constructor(private readonly transactor: Transactor) {}

  async readUsage({ since, until }: SmsUsageQuery): Promise<SmsUsageRow[]> {
    const rows = await rowsOf<SmsUsageRow>(this.transactor.reader, USAGE, [since ?? null, until ?? null]);
    if (rows.length <= USAGE_ROWS_MAX) return rows;
    throw invalidInput([
      { pointer: '/query/since', message: `selects more than ${USAGE_ROWS_MAX} rows: choose fewer days` },
    ]);
  }

  listUnmatchedReceipts(before: string | null, limit: number): Promise<SmsUnmatchedReceiptView[]> {
    return rowsOf<SmsUnmatchedReceiptView>(this.transactor.reader, UNMATCHED, [before, limit]);
  }
}
