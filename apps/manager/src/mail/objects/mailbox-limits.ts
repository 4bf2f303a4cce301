import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { ASK_AN_OPERATOR } from '../../sites/core/granted-change.js';
import { readFormerLimits } from '../../sites/objects/former-limits.js';

const { fields } = kindOf('mailbox');
const WORDS = { quotaMegabytes: 'quota', recipientsPerHour: 'recipients per hour' } as const;
type LimitName = keyof typeof WORDS;
export type MailboxLimits = Readonly<Record<LimitName, number>>;

const NAMES = Object.keys(WORDS) as LimitName[];
const DEFAULTS: MailboxLimits = {
  quotaMegabytes: fields.quotaMegabytes.default,
  recipientsPerHour: fields.recipientsPerHour.default,
};

/** A quota of 0 is no limit, but 0 recipients is the lowest limit. */
const sizeOf = (name: LimitName, value: number): number =>
  name === 'quotaMegabytes' && value === 0 ? Infinity : value;
const isAbove = (name: LimitName, value: number, most: MailboxLimits): boolean =>
  sizeOf(name, value) > sizeOf(name, most[name]);
const chooseEach = (choose: (name: LimitName) => number): MailboxLimits => ({
  quotaMegabytes: choose('quotaMegabytes'),
  recipientsPerHour: choose('recipientsPerHour'),
});

/** Reads the most that an owner may give a new mailbox: what a deleted one of this address had, or the defaults. */
export async function readOwnersMost(tx: EntityManager, siteId: string, address: string): Promise<MailboxLimits> {
  return { ...DEFAULTS, ...(await readFormerLimits(tx, 'mailbox', siteId, [address])).get(address) };
}

export function assertNotRaised(written: Partial<MailboxLimits>, most: MailboxLimits): void {
  const raised = NAMES.find((name) => isAbove(name, written[name] ?? most[name], most));
  if (raised === undefined) return;
  throw new DomainError('forbidden', `Only an operator can raise the ${WORDS[raised]} of a mailbox.`, {
    ...ASK_AN_OPERATOR,
    faults: [{ pointer: `/spec/${raised}`, message: `must not allow more than ${most[raised]}` }],
  });
}

export const capLimits = (limits: Partial<MailboxLimits>, most: MailboxLimits): MailboxLimits =>
  chooseEach((name) => {
    const value = limits[name] ?? most[name];
    return isAbove(name, value, most) ? most[name] : value;
  });

/** Returns the limits of a mailbox that an owner adds. */
export function chooseOwnersLimits(written: Partial<MailboxLimits>, most: MailboxLimits): MailboxLimits {
  assertNotRaised(written, most);
  return capLimits(written, most);
}
