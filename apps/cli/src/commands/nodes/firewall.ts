import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { asControlledChange, type ControlledOptions, idempotent, reportChange } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { fieldColumns } from '../../kinds/field-columns.js';
import { fieldFlags } from '../../kinds/field-flags.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { describeCheck, describeStatus } from './firewall-texts.js';

const [kind, ruleKind] = [kindOf('firewall'), kindOf('firewall-rule')];
const { keepListeners, panelSources, memberNetworks } = kind.fields;

const readStatus = async ({ api }: Session) => unwrap(await api.GET('/api/v1/firewall-status')).body;
const runCheck = async ({ api }: Session) =>
  unwrap(await api.POST('/api/v1/firewall-checks', { params: { header: idempotent() } })).body;

/** Adds `firewall status | check | enable | confirm | update | disable | rules`. */
export function addFirewall(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = program.command('firewall').description('close the ports that the nodes do not need');
  const flags = fieldFlags({ ...kind, fields: { keepListeners, panelSources, memberNetworks } }, prompt);
  const readFlags = (options: ControlledOptions): Promise<object> =>
    flags.toSpec({ name: kind.exampleName, options, present: null, noteOnSuccess: () => undefined });

  noun
    .command('status')
    .description("show the state of each node's firewall, and what the node must accept")
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const status = await readStatus(session);
      session.printer.text(describeStatus(status), status);
    });

  noun
    .command('check')
    .description('list the programs that the firewall cuts off, and the rules that ufw or firewalld lacks')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const check = await runCheck(session);
      session.printer.text(describeCheck(check), check);
    });

  const enable = asControlledChange(noun.command('enable'))
    .description('turn the firewall on; it is rolled back unless you confirm it within two minutes')
    .option('--accept-warnings', 'continue even if programs are cut off, or a node cannot be checked')
    .action(async (options: ControlledOptions & { acceptWarnings?: boolean }, command: Command) => {
      const session = sessionOf(command);
      const spec = await readFlags(options);
      const keepsListeners = 'keepListeners' in spec && spec.keepListeners === true;
      if (!keepsListeners && !(await readStatus(session)).enabled)
        await warnOfCutOff(session, options.acceptWarnings === true || options.dryRun === true);
      await save(session, { ...spec, enabled: true }, options);
    });
  flags.declare(enable, 'update');

  noun
    .command('confirm')
    .description('keep the change of the firewall that is waiting for confirmation')
    .action((_options: unknown, command: Command) => confirm(sessionOf(command)));

  const update = asControlledChange(noun.command('update'))
    .description('restrict the panel, count further networks as members, or close the ports that were kept open')
    .action(async (options: ControlledOptions, command: Command) => {
      const spec = await readFlags(options);
      if (Object.keys(spec).length === 0)
        throw new UsageError(`Specify a setting to change, such as ${flags.example}.`);
      await save(sessionOf(command), spec, options);
    });
  flags.declare(update, 'update');

  asControlledChange(noun.command('disable'))
    .description('turn the firewall off, and keep its settings and rules')
    .action((options: ControlledOptions, command: Command) => disable(sessionOf(command), options));

  const rules = noun.command('rules').description('allow or block further traffic');
  addKindCommands(rules, sessionOf, {
    kind: ruleKind,
    columns: fieldColumns(ruleKind),
    flags: fieldFlags(ruleKind, prompt),
  });
}

async function warnOfCutOff(session: Session, isAccepted: boolean): Promise<void> {
  const check = await runCheck(session);
  session.printer.note(describeCheck(check));
  if (isAccepted || check.nodes.every(({ cutOff, error }) => cutOff.length === 0 && error === null)) return;
  throw new DomainError('conflict', 'The firewall stays off because of the warnings above.', {
    hint: 'Allow what other hosts need with `firewall rules add`. To close the rest, add --accept-warnings.',
  });
}

async function save(session: Session, spec: object, options: ControlledOptions): Promise<void> {
  const requests = new KindRequests<Schemas['FirewallView']>(session, kind);
  // If an undo has brought back a second firewall, the newest one counts.
  const id = (await requests.list({})).items
    .map((one) => one.id)
    .sort()
    .at(-1);
  const answer = await (id === undefined
    ? requests.create(kind.exampleName, { enabled: false, ...spec }, options)
    : requests.patch(await requests.find(id), spec, options));
  await reportChange(session, answer, options);
}

async function confirm(session: Session): Promise<void> {
  const { unconfirmedRevision: number } = await readStatus(session);
  if (number === null) {
    const hint = '`revisions list` shows whether it was confirmed or rolled back.';
    throw new DomainError('conflict', 'No change of the firewall is waiting for confirmation.', { hint });
  }
  const params = { path: { number }, header: idempotent() };
  const { body } = unwrap(await session.api.POST('/api/v1/revisions/{number}/confirm', { params }));
  session.printer.text('The change of the firewall is confirmed.', body);
}

async function disable(session: Session, options: ControlledOptions): Promise<void> {
  const { unconfirmedRevision: number } = await readStatus(session);
  // The settings are locked while a change of them waits for confirmation.
  if (number !== null && options.dryRun !== true) {
    const params = { path: { number }, header: idempotent() };
    unwrap(await session.api.POST('/api/v1/revisions/{number}/undo', { params }));
    session.printer.note(`The unconfirmed revision ${number} was undone.`);
  }
  await save(session, { enabled: false }, options);
}
