import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { guessSenderKind, readPhoneNumber } from '#libs/sms';
import { ChangesService } from '../../changes/changes.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { readSmsSettings } from '../configuration/settings/read-settings.js';
import { OPT_OUT } from '../journal/received-messages.js';
import type { SmsOptOutChange, SmsOptOutView } from './report.dto.js';

const LIST = `SELECT number, opt_out.at, reason AS text, serial::text AS id
  FROM sms.opt_out JOIN sms.opt_out_change USING (number)
  WHERE strpos(number, $1) > 0 AND ($2::bigint IS NULL OR serial < $2) ORDER BY serial DESC LIMIT $3`;

const formatNumber = (number: string): string => (guessSenderKind(number) === 'international' ? `+${number}` : number);

/** Shows and corrects the numbers that have opted out. */
@Injectable()
export class SmsOptOuts {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
  ) {}

  /** Lists the numbers that contain the digits of `search`, newest first. A `limit` of null lists all. */
  async list(search: string, before: string | null, limit: number | null): Promise<SmsOptOutView[]> {
    const digits = search.replaceAll(/\D/g, '').replace(/^0+/, '');
    const rows = await rowsOf<SmsOptOutView>(this.transactor.reader, LIST, [digits, before, limit]);
    return rows.map((row) => Object.assign(row, { number: formatNumber(row.number) }));
  }

  async change(actor: Actor, { number: written, optedOut }: SmsOptOutChange): Promise<SmsOptOutChange> {
    const { object } = await this.changes.store({
      actor,
      dryRun: false,
      action: optedOut ? 'sms-opt-out.create' : 'sms-opt-out.delete',
      title: 'Change an opt-out',
      work: async (tx) => {
        const read = readPhoneNumber(written, (await readSmsSettings(tx)).country);
        if (optedOut && 'fault' in read) throw invalidInput([{ pointer: '/number', message: read.fault }]);
        const number = 'number' in read ? read.number : written.replace('+', '');
        if (optedOut) await tx.query(OPT_OUT, [number, `${actor.userName} added it`, 0]);
        else {
          const removed = await rowsOf(
            tx,
            'WITH gone AS (DELETE FROM sms.opt_out WHERE number IN ($1, $2) RETURNING 1) SELECT FROM gone',
            [number, written],
          );
          if (removed.length === 0) throw new DomainError('not-found', `${formatNumber(number)} has not opted out.`);
        }
        // The audit log is kept forever, so it does not get the full number.
        const subject = { type: 'sms-opt-out', id: '', name: `…${number.slice(-3)}` };
        return { subject, before: null, after: { optedOut }, object: formatNumber(number) };
      },
    });
    return { number: object, optedOut };
  }
}
