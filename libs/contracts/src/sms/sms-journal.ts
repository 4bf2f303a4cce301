import { z } from 'zod';
import { id, line } from '../values.js';
import { observedSmsGateway, SMS_CLASSES } from './sms-configuration.js';
import {
  acceptedMessage,
  claimedMessage,
  joinedMessage,
  messageReceipt,
  messageStep,
  messageWithHistory,
  receivedMessage,
  receivedPart,
  smsNotice,
  spooledMessage,
} from './sms-messages.js';

/** The journal's answer to a node that was removed. Such a node must not go on alone, as it would in an outage. */
export const NOT_A_GATEWAY = 'this node is not an SMS gateway of the cluster';

const milliseconds = z.int().min(0);
const epoch = z.int().min(1);
const BATCH = 2000;
const call = z.int().min(1);

/** A gateway's request to the journal. Each request is atomic, and can be repeated if its answer was lost. */
export const journalRequest = z.discriminatedUnion('verb', [
  /**
   * The first request. `epoch` is that of the previous connection, if the gateway wants to resume it. Without
   * `knowsOptions`, a journal of release 0.4 withholds the messages that have options.
   */
  z.object({ verb: z.literal('open'), call, epoch: epoch.nullable(), knowsOptions: z.boolean().optional() }),
  z.object({ verb: z.literal('accept'), call, messages: z.array(acceptedMessage).min(1).max(BATCH) }),
  z.object({
    verb: z.literal('claim'),
    call,
    /** For each link: the lowest class to claim, the number of free slots, and the epoch of the link's term. */
    links: z
      .array(
        z.object({ linkId: id, least: z.enum(SMS_CLASSES), most: z.int().min(1).max(BATCH), epoch: epoch.optional() }),
      )
      .max(2000),
    /** How many messages to claim that have no link, or whose link is in `troubled`. */
    unrouted: z.int().min(0).max(BATCH),
    troubled: z.array(id).max(1000),
  }),
  z.object({ verb: z.literal('advance'), call, steps: z.array(messageStep).min(1).max(BATCH) }),
  z.object({ verb: z.literal('receipts'), call, receipts: z.array(messageReceipt).min(1).max(BATCH) }),
  /** `nowMs` is the gateway's time, from which the journal works out the age of each message. */
  z.object({
    verb: z.literal('merge'),
    call,
    nowMs: milliseconds,
    messages: z.array(spooledMessage).min(1).max(BATCH),
  }),
  z.object({ verb: z.literal('list-opt-outs'), call, afterSerial: z.int().min(0) }),
  z.object({ verb: z.literal('merge-opt-outs'), call, numbers: z.array(receivedMessage.shape.from).max(BATCH) }),
  z.object({ verb: z.literal('unreadable-receipt'), call, linkId: id, text: line(300) }),
  /** Lists an account's incoming messages in the order of their arrival. */
  z.object({
    verb: z.literal('list-received'),
    call,
    accountId: id,
    afterSerial: z.int().min(0),
    most: z.int().min(1).max(BATCH),
  }),
  /** `ageMs` is how long the message has waited in the spool. */
  z.object({ verb: z.literal('receive'), call, message: receivedMessage, ageMs: milliseconds.optional() }),
  z.object({ verb: z.literal('receive-part'), call, part: receivedPart }),
  z.object({ verb: z.literal('take-overdue-texts'), call }),
  z.object({ verb: z.literal('find'), call, accountId: id, id }),
  z.object({ verb: z.literal('cancel'), call, accountId: id, id }),
  z.object({
    verb: z.literal('take-notices'),
    call,
    accountIds: z.array(id).max(10_000),
    most: z.int().min(1).max(BATCH),
  }),
  z.object({
    verb: z.literal('settle-notices'),
    call,
    /** `retryInMs` is null if the notice was delivered or has been given up. */
    notices: z
      .array(z.object({ id: z.string().max(30), retryInMs: milliseconds.nullable() }))
      .min(1)
      .max(BATCH),
  }),
  /** Sent every second with the gateway's status and the links that it is willing to hold. */
  z.object({
    verb: z.literal('beat'),
    call,
    status: observedSmsGateway,
    keepDays: z.int().min(1),
    /**
     * `place` is the node's rank for the link, with 0 preferred. `isLocal` means that the link uses the node's own
     * devices.
     */
    wishes: z.array(z.object({ linkId: id, place: z.int().min(0), isLocal: z.boolean().optional() })).max(1000),
    releases: z.array(id).max(1000),
    /**
     * The call numbers of claim requests whose answer never arrived. The messages that those requests claimed are
     * queued again.
     */
    lostClaims: z.array(call).max(1000).optional(),
  }),
  /** The last request. It releases everything that the gateway holds to other gateways. */
  z.object({ verb: z.literal('close'), call }),
]);

const counted = z.array(z.object({ id, count: z.int() }));

/** `isPending`: the arbiter has not answered yet, which is not a failure. */
const withheldLink = z.object({ linkId: id, reason: z.string(), isPending: z.boolean().optional() });

/** Answers by verb. */
export const journalAnswers = {
  open: z.object({
    epoch,
    /**
     * If the journal has not answered for this long, other gateways may have taken over this one's links and messages.
     */
    leaseMs: z.int().min(1),
    /** Always true. Without it, a gateway of release 0.4 stores each part of a text as a message of its own. */
    joinsParts: z.boolean().optional(),
  }),
  accept: z.object({
    epoch,
    /** All messages that are not listed here were stored as given. */
    exceptions: z.array(
      z.object({
        id,
        /**
         * `elsewhere`: stored, but this gateway must no longer send it. `known`: a duplicate of the message `as`.
         * `mismatch`: its key was used for a different message.
         */
        is: z.enum(['elsewhere', 'known', 'mismatch', 'opted-out']),
        as: id.nullable(),
      }),
    ),
  }),
  claim: z.object({ messages: z.array(claimedMessage) }),
  advance: z.object({
    /** The messages that this gateway no longer holds. */
    refused: z.array(id),
  }),
  /** The indexes of the receipts that match no message, at least not yet. */
  receipts: z.object({ strange: z.array(z.int()) }),
  /** `isKnown`: the journal already had this message. */
  receive: z.object({ isKnown: z.boolean().optional() }),
  merge: z.object({}),
  'merge-opt-outs': z.object({}),
  'unreadable-receipt': z.object({}),
  'list-received': z.object({
    messages: z.array(
      receivedMessage
        .pick({ id: true, from: true, to: true, text: true, warning: true })
        .extend({ at: z.string(), serial: z.int() }),
    ),
  }),
  'list-opt-outs': z.object({
    changes: z.array(z.object({ number: z.string(), isOut: z.boolean(), serial: z.int() })),
  }),
  'receive-part': z.object({ joined: joinedMessage.nullable() }),
  'take-overdue-texts': z.object({ messages: z.array(joinedMessage) }),
  find: z.object({ message: messageWithHistory.nullable() }),
  cancel: z.object({ isCancelled: z.boolean() }),
  'take-notices': z.object({ notices: z.array(smsNotice) }),
  'settle-notices': z.object({}),
  beat: z.object({
    /** `term` is set if the arbiter has confirmed the lease. `forMs` counts from when the beat was sent. */
    leases: z.array(z.object({ linkId: id, machineId: id, term: z.object({ epoch, forMs: milliseconds }).optional() })),
    /** The links that this gateway would hold if the arbiter confirmed them. */
    withheld: z.array(withheldLink).optional(),
    /** The links that this gateway holds but should release to a preferred node. */
    yields: z.array(id),
    /** The state of each link, as reported by its holder. */
    links: z.array(
      z.object({
        linkId: id,
        trouble: line(300).nullable(),
        outstanding: z.int(),
        isConnecting: z.boolean().optional(),
      }),
    ),
    /** Binds of accounts at other gateways. */
    binds: counted,
    /** Messages per second that accounts try to send at other gateways. */
    demand: counted.optional(),
    /** The number of binds that the gateway should keep; it closes any further binds. This field is sent only once. */
    keepBinds: z.int().min(0).nullable().optional(),
    /** The serial number of the latest change to the opt-outs. */
    optOutSerial: z.int().optional(),
    /** The number of messages accepted and sent since midnight UTC. */
    accepted: counted,
    sent: counted,
    /** Messages that wait for the links of the gateway's status; at most ten thousand are counted. */
    queued: z.array(z.object({ linkId: id, count: z.int(), oldestSeconds: z.number() })),
  }),
  close: z.object({}),
} as const;

const journalFault = z.object({
  code: z.enum(['epoch-closed', 'unavailable', 'invalid']),
  message: line(1000),
  /** The node is not a gateway of the cluster. */
  isExpelled: z.boolean().optional(),
});

/** The journal's reply to a call. A message without a call notifies the gateway that there is work for it. */
export const journalReply = z.union([
  z.object({ call, answer: z.unknown() }),
  z.object({ call, fault: journalFault }),
  z.object({ news: z.enum(['messages', 'notices']) }),
]);

export type WithheldLink = z.infer<typeof withheldLink>;
export type JournalRequest = z.infer<typeof journalRequest>;
export type JournalVerb = JournalRequest['verb'];
export type JournalAnswer<Verb extends JournalVerb> = z.infer<(typeof journalAnswers)[Verb]>;
export type JournalReply = z.infer<typeof journalReply>;
