import type { SmsAccount } from '#libs/contracts';
import { type Body, type PduOf, STATUS } from '#libs/smpp';
import type { Intake } from '../intake/intake.js';
import { groupOf, memberId, newGroupId } from '../shared/new-id.js';
import { statusOf } from './status-of.js';
import { submissionOf } from './submission.js';

/** ESME_RINVNUMDESTS and ESME_RINVDLNAME, section 5.1.3. */
const [NO_DESTINATIONS, UNKNOWN_LIST] = [0x33, 0x34];
export const MOST_DESTINATIONS = 255;

/**
 * Accepts a message for each number. The response lists the refused numbers, and is an error itself if all were
 * refused.
 */
export async function submitMulti(
  request: PduOf<'submit_multi'>,
  account: SmsAccount,
  intake: Pick<Intake, 'submit'>,
): Promise<{ status: number; body?: Body<'submit_multi_resp'> }> {
  const { destinations, ...shared } = request.body;
  const groupId = newGroupId();
  const results = await Promise.all(
    destinations.map(async (destination, place) => {
      if ('list' in destination) return { ton: 0, npi: 0, address: destination.list, status: UNKNOWN_LIST };
      try {
        const single = { ...request, command: 'submit_sm', body: { ...shared, destination } } as const;
        const submission = submissionOf(single, account, Date.now());
        return (await intake.submit(account, submission, 'smpp', memberId(groupId, place))).id;
      } catch (error) {
        return { ...destination, status: statusOf(error) };
      }
    }),
  );
  const unsuccessful = results.filter((result) => typeof result !== 'string');
  const id = results.find((result) => typeof result === 'string');
  if (id !== undefined) return { status: STATUS.ok, body: { messageId: groupOf(id) ?? id, unsuccessful } };
  // Prefer a temporary error, so that one invalid number does not stop the client from retrying the others.
  const passing = unsuccessful.find(({ status }) => status === STATUS.systemError || status === STATUS.throttled);
  return { status: (passing ?? unsuccessful[0])?.status ?? NO_DESTINATIONS };
}

/** The ids of the messages that a client's message_id may stand for. */
export function idsOf(messageId: string): string[] {
  const id = messageId.toUpperCase();
  if (!/^[0-7][0-9A-HJKMNP-TV-Z]{25}$/.test(id)) return [];
  return groupOf(id) === id ? Array.from({ length: MOST_DESTINATIONS }, (_, place) => memberId(id, place)) : [id];
}
