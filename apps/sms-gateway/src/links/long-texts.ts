import { MOST_PARTS, segmentText } from '#libs/smpp';
import type { OutgoingMessage, SendOutcome } from './transport.js';

/**
 * Splits a message into the parts that the network carries. A short text, or a part that the client made, is returned
 * unchanged.
 */
export function splitIntoParts(message: OutgoingMessage): OutgoingMessage[] {
  if (message.part !== null || message.options?.octets !== undefined) return [message];
  const { segments } = segmentText(message.text, message.encoding);
  if (segments.length === 1) return [message];
  const reference = referenceOf(message.id);
  return segments.map((text, index) => ({
    ...message,
    text,
    part: { reference, total: segments.length, number: index + 1 },
  }));
}

/**
 * Derives a long text's reference number from its message ID. Phones join parts by this number, so it must be the same
 * in every attempt and on every gateway.
 */
function referenceOf(id: string): number {
  let reference = 0;
  for (let at = 0; at < id.length; at += 1) reference = (reference * 31 + id.charCodeAt(at)) & 0xff;
  return reference;
}

/**
 * Sends the remaining parts of a long text in order, skipping the parts in `sentPartIds`. Stops at the first part that
 * is not accepted; the next attempt continues with that part.
 */
export async function sendRemainingParts(
  parts: readonly OutgoingMessage[],
  sentPartIds: readonly string[],
  sendPart: (part: OutgoingMessage) => Promise<SendOutcome>,
): Promise<SendOutcome> {
  if (parts.length > MOST_PARTS)
    return { kind: 'refused', reason: `the text has ${parts.length} parts, and phones join at most ${MOST_PARTS}` };
  const partIds = [...sentPartIds];
  for (const part of parts.slice(partIds.length)) {
    const outcome = await sendPart(part);
    if (outcome.kind !== 'sent') return stoppedAfter(partIds, parts.length, outcome);
    partIds.push(outcome.providerId ?? '');
  }
  return allPartsSent(partIds);
}

/** The outcome of a message whose parts got these ids. */
export function allPartsSent(partIds: readonly string[]): SendOutcome {
  const providerId = partIds.findLast((id) => id !== '') ?? null;
  return partIds.length > 1 ? { kind: 'sent', providerId, partIds } : { kind: 'sent', providerId };
}

/** The outcome of a message whose parts with these ids were sent, and whose next part failed. */
export function stoppedAfter(
  partIds: readonly string[],
  total: number,
  failure: Exclude<SendOutcome, { kind: 'sent' }>,
): SendOutcome {
  if (partIds.length === 0) return failure;
  return { ...failure, reason: `part ${partIds.length + 1} of ${total}: ${failure.reason}`, partIds };
}
