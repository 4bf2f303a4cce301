import { type Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { asControlledChange, reportChange, type ControlledOptions } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import { idOf, type ListQuery } from '../../lookup.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { asLink, type LinkOptions } from './link-options.js';
import { transportOf } from './link-transport.js';

type Link = Schemas['SmsLinkView'];

const placeOf = ({ transport }: Link['spec']): string => {
  if (transport.kind === 'smpp') return `${transport.host}:${transport.port}`;
  if (transport.kind === 'http') return transport.url;
  return transport.kind === 'modem' ? transport.devices.map(({ path }) => path).join(', ') : 'loopback';
};

const kind = kindOf('sms-link');

const COLUMNS: readonly Column<Link>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'ENABLED', cell: ({ spec }) => spec.enabled },
  { heading: 'KIND', cell: ({ spec }) => spec.transport.kind },
  { heading: 'TO', cell: ({ spec }) => placeOf(spec) },
  { heading: 'COST', cell: ({ spec }) => spec.cost },
];

/** Adds `sms links list | show | add | update | move | release | remove`. */
export function addSmsLinks(sms: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = sms.command('links').alias('link').description('manage the links to SMS providers and modems');
  addKindCommands<Link, Link, LinkOptions>(noun, sessionOf, {
    kind,
    columns: COLUMNS,
    help: {
      list: 'list the links; "sms status" shows their state',
      add: 'add a link: --smpp, --http, --modem or --loopback',
      remove: 'remove links that no route uses',
    },
    flags: {
      declare: (command, verb) => {
        asLink(command);
        if (verb === 'add') return;
        command
          .option('--enable', 'connect the link again')
          .option('--disable', 'disconnect the link; messages use other links');
      },
      toSpec: async ({ session, options, present }) => {
        const transport = await transportOf(options, present?.spec.transport.kind ?? null, prompt);
        if (transport === null && present === null) {
          throw new UsageError('Specify the type of link: --smpp, --http, --modem or --loopback.');
        }
        return { ...(await specOf(session, options)), ...(transport === null ? {} : { transport }) };
      },
      example: '--window 20',
    },
  });

  asControlledChange(noun.command('move <name> <node>'))
    .description('pin a link to a node until "sms links release"')
    .action(async (name: string, node: string, options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await change(session, name, { heldBy: await idOf('node', node, nodesOf(session)) }, options);
    });

  asControlledChange(noun.command('release <name>'))
    .description('unpin a link, so that the most preferred working node holds it again')
    .action(async (name: string, options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await change(session, name, { heldBy: null }, options);
    });
}

async function change(
  session: Session,
  name: string,
  spec: Schemas['SmsLinkSpec'],
  options: ControlledOptions,
): Promise<void> {
  const links = new KindRequests<Link>(session, kind);
  await reportChange(session, await links.patch(await links.find(name), spec, options), options);
}

const nodesOf = (session: Session) => (query: ListQuery) => session.api.GET('/api/v1/nodes', { params: { query } });

async function specOf(session: Session, options: LinkOptions): Promise<Schemas['SmsLinkSpec']> {
  const { nodes, failover, perSecond, perDay, cost, country, enable, disable } = options;
  const nodeIds: string[] = [];
  for (const node of nodes ?? []) nodeIds.push(await idOf('node', node, nodesOf(session)));
  if (cost !== undefined && !/^\d+(\.\d+)?$/.test(cost)) throw new UsageError('--cost expects a number such as 0.07.');
  return {
    ...(nodes === undefined ? {} : { nodeIds }),
    ...(options.bindAlone === undefined ? {} : { bindsAlone: options.bindAlone }),
    ...(failover === undefined ? {} : { takeover: failover }),
    ...(perSecond === undefined ? {} : { messagesPerSecond: perSecond === 0 ? null : perSecond }),
    ...(perDay === undefined ? {} : { messagesPerDay: perDay === 0 ? null : perDay }),
    ...(cost === undefined ? {} : { cost: Number(cost) }),
    ...(country === undefined ? {} : { country: country === 'none' ? null : country.toUpperCase() }),
    ...(enable === true ? { enabled: true } : {}),
    ...(disable === true ? { enabled: false } : {}),
  };
}
