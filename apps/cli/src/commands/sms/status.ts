import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { SMS_CLASSES, SMS_DOUBT_RULES, type SmsClass, type SmsDoubtRule } from '#libs/contracts';
import { asControlledChange, controlledQuery, idempotent, reportChange, type ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { listAll } from '../../lookup.js';
import { wholeNumber } from '../../options.js';
import { renderTable, type Column } from '../../output/table.js';
import { readText } from '../../text-file.js';
import { accountOf } from './messages.js';

const GATEWAYS: readonly Column<Schemas['SmsGatewayView']>[] = [
  { heading: 'GATEWAY', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'PER SECOND', cell: ({ acceptedPerSecond }) => acceptedPerSecond },
  { heading: 'BINDS', cell: ({ binds }) => binds },
  { heading: 'SPOOLED', cell: ({ spooled }) => spooled },
  { heading: 'REASON', cell: ({ reason, outageWarning }) => (outageWarning ? `${reason} ${outageWarning}` : reason) },
];
const LINKS: readonly Column<Schemas['SmsLinkStatusView']>[] = [
  { heading: 'LINK', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ state }) => state },
  {
    heading: 'HELD BY',
    cell: ({ owner, moved, shared }) =>
      shared ? 'every gateway' : owner === null ? '' : `${owner.name ?? owner.id}${moved ? ' (moved there)' : ''}`,
  },
  {
    heading: 'STANDBY',
    cell: ({ nodes }) => nodes.filter(({ state }) => state === 'standby').map(({ node }) => node.name ?? node.id),
  },
  { heading: 'PER SECOND', cell: ({ nodes }) => nodes.reduce((sum, { perSecond }) => sum + perSecond, 0) },
  { heading: 'QUEUED', cell: ({ queued }) => queued },
  { heading: 'REASON', cell: ({ reason }) => reason },
];
const MODEMS: readonly Column<Schemas['SmsModemView'] & { link: string }>[] = [
  { heading: 'MODEM', cell: ({ path }) => path },
  { heading: 'LINK', cell: ({ link }) => link },
  { heading: 'NETWORK', cell: ({ network }) => network },
  { heading: 'SIGNAL', cell: ({ signalDbm }) => (signalDbm === null ? '' : `${signalDbm} dBm`) },
];
const REASONS: readonly Column<Schemas['SmsRouteReasonView']>[] = [
  { heading: 'ROUTE', cell: ({ route }) => route.name ?? route.id },
  { heading: 'CHOSEN', cell: ({ chosen }) => chosen },
  { heading: 'REASON', cell: ({ reason }) => reason },
];
const FAILOVERS: readonly Column<Schemas['SmsTakeoverView']>[] = [
  { heading: 'EPOCH', cell: ({ epoch }) => epoch },
  { heading: 'AT', cell: ({ at }) => at },
  { heading: 'NODE', cell: ({ node }) => node.name ?? node.id },
  { heading: 'TAKEN OVER', cell: ({ returned }) => returned },
  { heading: 'IN DOUBT', cell: ({ uncertain }) => uncertain },
  { heading: 'RESENT', cell: ({ resent }) => resent },
  { heading: 'STILL OPEN', cell: ({ open }) => open },
  { heading: 'REASON', cell: ({ reason }) => reason },
];

/** Adds `sms status | totals | rebalance | failovers | route-test | settings`. */
export function addSmsStatus(sms: Command, sessionOf: SessionOf): void {
  sms
    .command('status')
    .description('show the message queue and the state of gateways and links')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/sms/status'));
      const { queue, gateways, links } = body;
      const age = queue.oldestSeconds === null ? '' : `, the oldest waiting for ${queue.oldestSeconds} s`;
      const modems = links.flatMap(({ name, nodes }) =>
        nodes.flatMap((node) => node.modems.map((modem) => ({ ...modem, link: name }))),
      );
      const parts = [
        `Queue: ${queue.messages} messages${age}. In doubt: ${queue.uncertain}.`,
        gateways.length === 0 ? 'No node has the role sms.' : renderTable(GATEWAYS, gateways),
        links.length === 0 ? 'There are no links yet.' : renderTable(LINKS, links),
        ...(modems.length === 0 ? [] : [renderTable(MODEMS, modems)]),
      ];
      session.printer.text(parts.join('\n\n'), body);
    });

  sms
    .command('totals')
    .description('count all accepted messages by state')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/sms/balance'));
      const { accepted, states, balanced } = body;
      const counts = Object.fromEntries(states.map(({ state, messages }) => [state, messages]));
      session.printer.object(body, { accepted, ...counts, balanced });
    });

  sms
    .command('rebalance')
    .description('close excess SMPP binds on overloaded gateways, so that clients reconnect to others')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.POST('/api/v1/sms/rebalances', { params: { header: idempotent() } }));
      session.printer.text(
        body.ending === 0 ? 'The binds are spread evenly.' : `Binds being closed: ${body.ending}.`,
        body,
      );
    });

  sms
    .command('failovers')
    .description('list gateway failovers and the messages that they affected, newest first')
    .option('--limit <count>', 'maximum number of results', '20')
    .action(async (options: { limit: string }, command: Command) => {
      const session = sessionOf(command);
      const page = (query: { limit: number; cursor?: string }) =>
        session.api.GET('/api/v1/sms/takeovers', { params: { query } });
      session.printer.list(await listAll(page, options), FAILOVERS);
    });

  sms
    .command('route-test <number>')
    .description('show which route and link a message would use, without sending it')
    .option('--from <sender>', 'sender ID of the message')
    .option('--account <name>', 'account of the message')
    .addOption(new Option('--class <class>', 'priority class of the message').choices(SMS_CLASSES))
    .action(async (to: string, options: { from?: string; account?: string; class?: SmsClass }, command: Command) => {
      const session = sessionOf(command);
      const { from, account, class: urgency } = options;
      const body = {
        to,
        ...(await accountOf(session, account)),
        ...(from === undefined ? {} : { from }),
        ...(urgency === undefined ? {} : { class: urgency }),
      };
      const params = { header: idempotent() };
      const { body: result } = unwrap(await session.api.POST('/api/v1/sms/route-trials', { params, body }));
      session.printer.table(result, result.reasons, REASONS);
      session.printer.note(describeRoute(result));
    });

  addSettings(sms, sessionOf);
}

function describeRoute({ to, refusal, route, link }: Schemas['SmsRouteTrialView']): string {
  if (refusal !== null) return `A message to +${to} would be rejected: ${refusal}`;
  if (route === null) return `No route matches +${to}.`;
  if (link === null)
    return `+${to} uses the route ${route.name ?? route.id}, and would wait until one of its links is up.`;
  return `+${to} uses the route ${route.name ?? route.id} and the link ${link.name ?? link.id}.`;
}

interface SettingsOptions extends ControlledOptions {
  readonly country?: string;
  readonly keepDays?: number;
  readonly simplifyPunctuation?: boolean;
  readonly certificate?: string;
  readonly key?: string;
  readonly validityMinutes?: number;
  readonly doubtUrgent?: SmsDoubtRule;
  readonly doubtNormal?: SmsDoubtRule;
  readonly doubtBulk?: SmsDoubtRule;
}

function certificateOf({ certificate, key }: SettingsOptions): Pick<Schemas['SmsSettingsSpec'], 'certificate'> {
  if (certificate === undefined && key !== undefined) throw new UsageError('--key needs --certificate.');
  if (certificate === undefined) return {};
  if (certificate === 'none') return { certificate: null };
  const chain = readText(certificate);
  return { certificate: { chain, key: key === undefined ? chain : readText(key) } };
}

function addSettings(sms: Command, sessionOf: SessionOf): void {
  const noun = sms.command('settings').description('manage the settings that apply to all messages');

  noun
    .command('show')
    .description('show the settings')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show(unwrap(await session.api.GET('/api/v1/sms/settings')).body);
    });

  const update = asControlledChange(noun.command('update'))
    .description('change the SMS settings; omitted settings are kept')
    .option('--country <code>', 'country for numbers without a country code, such as DE; "none" rejects such numbers')
    .option('--certificate <file>', 'PEM certificate chain that gateways present to TLS clients; "none" removes it')
    .option('--key <file>', 'the private key, if it is not in the certificate file')
    .option('--keep-days <days>', 'how long texts and numbers are kept', wholeNumber)
    .option('--simplify-punctuation', 'replace typographic quotes and dashes if a text then fits the GSM alphabet')
    .option('--no-simplify-punctuation', 'send every text as it was written')
    .option('--validity-minutes <minutes>', 'how long delivery of a message is attempted', wholeNumber);
  for (const urgency of SMS_CLASSES) {
    const about = `how to handle ${urgency} messages that may or may not have been delivered when their gateway failed`;
    update.addOption(new Option(`--doubt-${urgency} <rule>`, about).choices(SMS_DOUBT_RULES));
  }
  update.action(async (options: SettingsOptions, command: Command) => {
    const { country, keepDays, simplifyPunctuation, validityMinutes, doubtUrgent, doubtNormal, doubtBulk } = options;
    const doubt = {
      ...(doubtUrgent === undefined ? {} : { urgent: doubtUrgent }),
      ...(doubtNormal === undefined ? {} : { normal: doubtNormal }),
      ...(doubtBulk === undefined ? {} : { bulk: doubtBulk }),
    };
    const spec = {
      ...certificateOf(options),
      ...(country === undefined ? {} : { country: country === 'none' ? null : country.toUpperCase() }),
      ...(keepDays === undefined ? {} : { keepDays }),
      ...(simplifyPunctuation === undefined ? {} : { simplifiesPunctuation: simplifyPunctuation }),
      ...(validityMinutes === undefined ? {} : { validityMinutes }),
      ...(Object.keys(doubt).length === 0 ? {} : { doubt }),
    };
    if (Object.keys(spec).length === 0)
      throw new UsageError('Specify at least one setting to change, such as --country DE.');
    const session = sessionOf(command);
    const { etag } = unwrap(await session.api.GET('/api/v1/sms/settings'));
    const answer = await session.api.PATCH('/api/v1/sms/settings', {
      params: { header: { 'If-Match': etag }, query: controlledQuery(options) },
      body: { spec },
    });
    await reportChange(session, unwrap(answer).body, options);
  });
}
