import type { EntityManager } from 'typeorm';
import { BlockedNumbers } from '#libs/sms';
import { readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { SmsBlockListEntity } from '../configuration/block-lists/block-list.entity.js';

interface Refusal {
  readonly reason: string;
  readonly hint: string;
}

/** Finds the numbers that are blocked or have opted out. This applies to admins too. */
export async function findRefusedNumbers(tx: EntityManager, numbers: readonly string[]): Promise<Map<string, Refusal>> {
  const refused = new Map<string, Refusal>();
  const optOuts = await rowsOf<{ number: string }>(tx, 'SELECT number FROM sms.opt_out WHERE number = ANY ($1)', [
    numbers,
  ]);
  for (const { number } of optOuts)
    refused.set(number, {
      reason: `The owner of ${number} has opted out of messages.`,
      hint: 'The owner can opt in again by sending the opt-in keyword.',
    });
  const lists = await readEntities(tx, SmsBlockListEntity, 'ORDER BY id');
  const blocked = new BlockedNumbers(lists.map(({ name, spec }) => ({ name, ...spec })));
  for (const number of numbers) {
    const block = blocked.find(number);
    if (block !== null)
      refused.set(number, {
        reason: `The block list ${block.list} contains ${block.entry}.`,
        hint: 'Remove the number from the list first.',
      });
  }
  return refused;
}
