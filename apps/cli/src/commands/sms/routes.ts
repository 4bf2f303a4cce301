import { Option, type Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import type { ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { commaList, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';

type Route = Schemas['SmsRouteView'];
type Spec = Schemas['SmsRouteSpec'];
const CHOICES = ['order', 'weighted', 'least-outstanding', 'cheapest'] as const;

const kind = kindOf('sms-route');

const COLUMNS: readonly Column<Route>[] = [
  { heading: 'ORDER', cell: ({ spec }) => spec.order },
  { heading: 'NAME', cell: ({ name }) => name },
  {
    heading: 'TO',
    cell: ({ spec }) => (spec.prefixes.length === 0 ? 'any number' : spec.prefixes.map((one) => `+${one}`)),
  },
  { heading: 'ACCOUNTS', cell: ({ spec }) => (spec.accounts.length === 0 ? 'any' : spec.accounts) },
  { heading: 'CLASSES', cell: ({ spec }) => (spec.classes.length === 0 ? 'any' : spec.classes) },
  {
    heading: 'LINKS',
    cell: ({ spec }) => spec.links.map(({ link, weight }) => (weight === 1 ? link : `${link}:${weight}`)),
  },
  { heading: 'CHOICE', cell: ({ spec }) => spec.choice },
];

interface RouteOptions extends ControlledOptions {
  readonly to?: string[];
  readonly links?: string[];
  readonly accounts?: string[];
  readonly senders?: string[];
  readonly classes?: string[];
  readonly choice?: (typeof CHOICES)[number];
  readonly order?: number;
}

const asRoute = (command: Command): Command =>
  command
    .option('--links <links>', 'links in order of preference, such as a,b, or with weights, such as a:3,b:1', commaList)
    .option('--to <prefixes>', 'match these number prefixes, such as +44,+49 17', commaList)
    .option('--accounts <names>', 'match only these accounts, comma-separated', commaList)
    .option('--senders <senders>', 'match only these sender IDs, comma-separated', commaList)
    .option('--classes <classes>', 'match only these classes, comma-separated: urgent, normal, bulk', commaList)
    .addOption(new Option('--choice <how>', 'how to choose among the links').choices(CHOICES))
    .option('--order <number>', 'evaluation order; the matching route with the lowest number wins', wholeNumber);

/** Adds `sms routes list | show | add | update | remove`. */
export function addSmsRoutes(sms: Command, sessionOf: SessionOf): void {
  const noun = sms
    .command('routes')
    .alias('route')
    .description('manage the rules that choose a link; test them with "sms route-test"');
  addKindCommands<Route, Route, RouteOptions>(noun, sessionOf, {
    kind,
    columns: COLUMNS,
    help: {
      list: 'list the routes in evaluation order',
      remove: 'remove routes; messages then use the next matching route',
    },
    flags: {
      declare: asRoute,
      toSpec: ({ options }) => specOf(options),
      example: '--links provider-b',
    },
  });
}

const specOf = ({ to, links, accounts, senders, classes, choice, order }: RouteOptions): Spec => ({
  ...(to === undefined ? {} : { prefixes: to }),
  ...(links === undefined ? {} : { links: links.map(linkOf) }),
  ...(accounts === undefined ? {} : { accounts }),
  ...(senders === undefined ? {} : { senders }),
  ...(classes === undefined ? {} : { classes: classes as NonNullable<Spec['classes']> }),
  ...(choice === undefined ? {} : { choice }),
  ...(order === undefined ? {} : { order }),
});

function linkOf(text: string): { link: string; weight: number } {
  const [, link = text, weight = '1'] = /^(.+):(\d{1,4})$/.exec(text) ?? [];
  return { link, weight: Number(weight) };
}
