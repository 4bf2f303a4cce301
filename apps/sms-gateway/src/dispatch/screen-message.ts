import type { AcceptedMessage, ClaimedMessage } from '#libs/contracts';
import type { BlockedNumbers } from '#libs/sms';
import type { SendOutcome } from '../links/transport.js';
import type { OptOutCopy } from '../spool/opt-out-copy.js';

/**
 * Decides just before each attempt whether the recipient may still get a message, which may have waited for weeks.
 * Returns null if so. Alarms always go out.
 */
export function screenMessage(
  message: AcceptedMessage | ClaimedMessage,
  blocked: BlockedNumbers,
  optOuts: Pick<OptOutCopy, 'has'>,
): SendOutcome | null {
  const isClaimed = 'attempts' in message;
  if (isClaimed ? message.isAlarm === true : message.via === 'manager') return null;
  const block = blocked.find(message.to);
  if (block !== null) return { kind: 'refused', reason: `its recipient is on the block list ${block.list}` };
  if (!isClaimed) return null;
  if (message.isOptedOut === true) return { kind: 'refused', reason: 'its recipient has opted out' };
  // Either a STOP is still in a spool, or the copy lacks an opt-in. The journal will soon know which.
  return message.accountId !== null && optOuts.has(message.to)
    ? { kind: 'postponed', reason: 'its recipient may have opted out', isThrottled: false }
    : null;
}
