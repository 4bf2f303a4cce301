import { smsRoute, type SmsRoute } from '#libs/contracts';
import { z } from 'zod';
import { kindOf } from '#libs/kinds';
import type { KindApi } from '../../../changes/kinds/kind-api.js';
import { kindBodies } from '../../../changes/kinds/kind-bodies.js';
import { SmsRuleStatusView } from '../objects/hidden-rules.js';

export type SmsRouteSpec = Omit<SmsRoute, 'id' | 'name'>;

const { order, senders, classes, links, choice } = smsRoute.shape;
const { weight } = links.element.shape;
const name = z.string().min(1).max(63);

const known = {
  order: order.describe('The matching route with the lowest order is used. By default a new route comes last.'),
  senders: senders.describe('Sender IDs that the route matches. Empty matches any sender.'),
  accounts: z
    .array(name)
    .max(1000)
    .describe('Names of the SMS accounts that the route matches. Empty matches any account.'),
  classes: classes.describe('Priority classes that the route matches. Empty matches any class.'),
  choice: choice.describe('How the route chooses among its links. With `order`, it uses the first link that works.'),
};

/**
 * Omitted fields keep their values, or get their defaults in a new route. Links and accounts may also be given by id.
 */
const writtenRoute = z
  .strictObject({
    ...known,
    prefixes: z
      .array(z.string().max(40))
      .max(10_000)
      .describe('Recipient prefixes that the route matches, such as +49 or 0044 7. Empty matches any number.'),
    links: z
      .array(z.strictObject({ link: name, weight: weight.default(1) }))
      .min(1)
      .max(64),
  })
  .partial();
export type WrittenRoute = z.input<typeof writtenRoute>;

const shownRoute = z.strictObject({
  ...known,
  prefixes: smsRoute.shape.prefixes,
  links: z.array(z.strictObject({ link: name, weight })),
});
export type ShownRoute = z.output<typeof shownRoute>;

const kind = kindOf('sms-route');

export const routeApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { written: writtenRoute, shown: shownRoute, status: SmsRuleStatusView }),
  summaries: {
    list: 'Lists the routes in the order in which they are matched.',
    get: 'Shows a route.',
    create: 'Adds a route.',
    patch: 'Changes a route.',
    remove: 'Deletes a route. Its messages then use the next route that matches.',
  },
};
