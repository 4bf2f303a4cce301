import { z } from 'zod';
import { id, line } from '../values.js';
import { acceptedMessage } from './sms-messages.js';

/** The port at which gateways reach each other. It requires the certificate of a node that runs a gateway. */
export const SMS_PEER_PORT = 7445;

/** What each gateway sends to all others twice a second. */
const peerStatus = z.object({
  hasJournal: z.boolean(),
  /** The links that the gateway holds or is about to bind. It asks the others to promise not to bind them. */
  claimedIds: z.array(id),
  /** The links through which it can send for others. */
  links: z.array(z.object({ linkId: id, trouble: z.string().nullable(), window: z.int() })),
  binds: z.array(z.object({ accountId: id, count: z.int() })),
  /** The opt-outs that the journal does not have yet. Opt-ins wait for it, because only it can put both in order. */
  optOuts: z.array(z.string()),
  /** How many of its messages the journal does not have yet. */
  spooledCount: z.int(),
});

export const peerRequest = z.discriminatedUnion('verb', [
  z.object({ verb: z.literal('status'), status: peerStatus }),
  /** The message stays in the spool of the gateway that asks, which also records the result. */
  z.object({
    verb: z.literal('send'),
    linkId: id,
    message: acceptedMessage.pick({
      id: true,
      from: true,
      to: true,
      text: true,
      encoding: true,
      part: true,
      validForMs: true,
      options: true,
    }),
    sentPartIds: z.array(z.string()),
  }),
  /** The answer is the id of an earlier message with the same idempotency key and content, or null. */
  z.object({
    verb: z.literal('find-original'),
    message: acceptedMessage.pick({ id: true, accountId: true, key: true, to: true, text: true }),
  }),
  /** Sent by the agent of the gateway's own node when no manager is running. */
  z.object({ verb: z.literal('alarm'), id, from: line(20), to: line(20), text: acceptedMessage.shape.text }),
]);

export const peerCall = z.object({ call: z.int(), request: z.unknown() });
export const peerReply = z.object({ call: z.int(), answer: z.unknown().optional(), fault: z.string().optional() });

export type PeerStatus = z.infer<typeof peerStatus>;
export type PeerRequest = z.infer<typeof peerRequest>;
