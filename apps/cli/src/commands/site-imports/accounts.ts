import { stat } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import type { Command } from 'commander';
import { isAccountBackup, type Schemas, unwrap, toPlainFileName } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { asChange, type ChangeOptions, idempotent, secondsOf } from '../../change.js';
import { forEachOf } from '../../each.js';
import { EXIT, OperationFailed, UsageError } from '../../exit-codes.js';
import { idOf, listAll, type ListQuery } from '../../lookup.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { isLocalPath, uploadSource } from '../sites/files/transfers.js';
import {
  type ChoiceOptions,
  parseServer,
  readChoices,
  readCredential,
  type ServerOptions,
  withChoiceOptions,
} from './account-choices.js';
import {
  type AccountImport,
  describeOutcome,
  describePlan,
  followImport,
  getImport,
  isActive,
} from './account-progress.js';

interface ImportOptions extends ChangeOptions, ChoiceOptions, ServerOptions {
  readonly all?: boolean;
  readonly again?: boolean;
  readonly yes?: boolean;
}

const listImports =
  ({ api }: Session) =>
  (query: ListQuery) =>
    api.GET('/api/v1/account-imports', { params: { query } });

/** Adds `accounts import`, and `accounts imports list | show | cancel | remove`. */
export function addAccountImports(accounts: Command, sessionOf: SessionOf, prompt: Prompt): void {
  withChoiceOptions(asChange(accounts.command('import [backup...]')))
    .description('move whole accounts in from cPanel backups or a running server; repeat the command to resume')
    .option('--all', 'import every backup in the import directories of the nodes')
    .option('--again', 'import a backup again although it has not changed')
    .option('--yes', 'start without asking, also if the data of earlier imports is replaced')
    .action((backups: string[], options: ImportOptions, command: Command) =>
      importAccounts(sessionOf(command), backups, options, prompt),
    );

  const noun = accounts.command('imports').description('show, cancel and remove the imports of whole accounts');
  noun
    .command('list')
    .description('list the imports')
    .action(async (_options: object, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(listImports(session), {}), [
        { heading: 'SOURCE', cell: ({ name }) => name },
        { heading: 'STATE', cell: ({ state }) => state },
        { heading: 'ACCOUNT', cell: ({ account }) => account },
        { heading: 'NODE', cell: ({ node }) => node },
        { heading: 'FAILURE', cell: ({ failure }) => failure?.message },
      ]);
    });
  const addVerb = (usage: string, description: string, work: (session: Session, id: string) => Promise<void>): void =>
    void noun
      .command(usage)
      .description(description)
      .action((names: string | string[], _options: object, command: Command) => {
        const session = sessionOf(command);
        return forEachOf([names].flat(), async (name) =>
          work(session, await idOf('import', name, listImports(session))),
        );
      });
  addVerb(
    'show <source>',
    'show the plan or the progress of an import, and what is left to do',
    async (session, id) => {
      const found = await getImport(session, id);
      session.printer.summary(found, found.state === 'planned' ? describePlan(found) : describeOutcome(found));
    },
  );
  addVerb('cancel <source>', 'stop an import after its current step; nothing is undone', async (session, id) => {
    const { body } = unwrap(
      await session.api.POST('/api/v1/account-imports/{id}/cancel', { params: { path: { id }, header: idempotent() } }),
    );
    session.printer.summary(body, describeOutcome(body));
  });
  addVerb(
    'remove <source...>',
    "delete the nodes' copies of an account and the login to its server; the sites stay",
    removeImport,
  );
}

async function removeImport({ api }: Session, id: string): Promise<void> {
  unwrap(await api.DELETE('/api/v1/account-imports/{id}', { params: { path: { id }, header: { 'If-Match': '*' } } }));
}

/** A backup in the import directory of a node. */
type Backup = Schemas['ImportSourceView'] & { readonly node: string };

async function importAccounts(
  session: Session,
  paths: readonly string[],
  options: ImportOptions,
  prompt: Prompt,
): Promise<void> {
  if ([paths.length > 0, options.all, options.ssh !== undefined].filter(Boolean).length > 1)
    throw new UsageError('Name backups, or use --all, or use --ssh.');
  const deadlineMs = typeof options.wait === 'string' ? Date.now() + 1000 * secondsOf(options.wait) : Infinity;
  const importer = new AccountImporter(session, options, prompt, deadlineMs);
  if (options.ssh !== undefined) return importer.importServer();
  const { body } = unwrap(
    await session.api.POST('/api/v1/account-imports/sources', { params: { header: idempotent() } }),
  );
  const nodes = body.nodes.filter(({ node }) => node === (options.node ?? node));
  let present = nodes.flatMap(({ node, sources }) => sources.map((source): Backup => ({ ...source, node })));
  const backups = present.filter(isAccountBackup);
  const place = `Copy backups to ${nodes[0]?.directory ?? 'the import directory'} on any one node.`;
  if (paths.length === 0 && options.all !== true) {
    session.printer.table(body, backups, [
      { heading: 'BACKUP', cell: ({ name }) => name },
      { heading: 'NODE', cell: ({ node }) => node },
      { heading: 'CHANGED', cell: ({ changedAt }) => changedAt },
    ]);
    session.printer.note(place);
    return;
  }
  const named: string[] = [];
  for (const path of paths) {
    // A path may also be what the shell has completed in the import directory.
    const copies = present.filter(({ name }) => name === basename(path));
    const local = isLocalPath(path) ? await stat(path).catch(() => null) : null;
    const isOnNode = path === `${basename(path)}/` || nodes.some(({ directory }) => directory === dirname(path));
    if (isLocalPath(path) && local === null && !isOnNode) throw new UsageError(`The file ${path} cannot be read.`);
    const node = (copies[0] ?? nodes[0])?.node;
    if (
      local?.isFile() === true &&
      node !== undefined &&
      !copies.some(({ bytes, changedAt }) => bytes === local.size && new Date(changedAt) >= local.mtime)
    ) {
      // A later pass of an import is recognised by the name of its backup.
      const name = await uploadSource(session, path, node, options, toPlainFileName(basename(path)));
      const uploaded: Backup = { name, node, kind: 'archive', bytes: local.size, changedAt: new Date().toISOString() };
      present = [...present.filter((one) => one.name !== name), uploaded];
      named.push(name);
    } else named.push(basename(path));
  }
  // Of several backups of one account, the newest must come last.
  const names =
    options.all === true
      ? backups.toSorted((one, other) => one.changedAt.localeCompare(other.changedAt)).map(({ name }) => name)
      : named;
  if (names.length === 0)
    throw new DomainError('not-found', 'No node has a backup in its import directory.', { hint: place });
  await forEachOf([...new Set(names)], (name) => {
    const copies = present.filter((one) => one.name === name);
    return importer.importBackup(name, copies, names.length > 1);
  });
}

/** Takes one source after the other through reading, planning and running. */
class AccountImporter {
  constructor(
    private readonly session: Session,
    private readonly options: ImportOptions,
    private readonly prompt: Prompt,
    private readonly deadlineMs: number,
  ) {}

  async importBackup(name: string, copies: readonly Backup[], isOneOfMany: boolean): Promise<void> {
    const earlier = await this.findEarlier(name);
    // The time of a directory says nothing about the files in it.
    const isRead = ({ bytes, changedAt }: Backup): boolean =>
      bytes === null ? this.options.all === true : earlier?.sourceVersion === `${bytes} ${changedAt}`;
    const isUnchanged = earlier?.state === 'succeeded' && (copies.length === 0 || copies.some(isRead));
    if (isUnchanged && this.options.again !== true) {
      this.session.printer.summary(
        earlier,
        `${name} has been imported already. Use --again to replace the sites' data with it.`,
      );
      return;
    }
    const node = copies.length === 1 ? copies[0]?.node : undefined;
    const planned = await this.run(earlier, { backup: name, ...(node === undefined ? {} : { node }) });
    // The unpacked copies of a whole directory of backups would not fit on the node together.
    if (isOneOfMany && earlier === null && planned.state === 'planned') await removeImport(this.session, planned.id);
    assertStartable(planned);
  }

  async importServer(): Promise<void> {
    const server = parseServer(this.options);
    const earlier = await this.findEarlier(
      `${server.user}@${server.host}${server.port === 22 ? '' : `:${server.port}`}`,
    );
    // A login that has failed is not tried again with the same password.
    const isStored =
      earlier?.server?.login === server.login &&
      (earlier?.plan !== null || typeof earlier.server?.hostKey === 'string');
    const credential = earlier?.state === 'running' ? {} : await readCredential(this.options, isStored, this.prompt);
    assertStartable(await this.run(earlier, { server: { ...server, ...credential } }));
  }

  private async findEarlier(name: string): Promise<AccountImport | null> {
    const found = (await listAll(listImports(this.session), { search: name })).items.find((one) => one.name === name);
    return found === undefined ? null : getImport(this.session, found.id);
  }

  /** Returns the import after it has succeeded, or while it is still only planned. */
  private async run(earlier: AccountImport | null, source: Schemas['ReadAccount']): Promise<AccountImport> {
    const { session, options, deadlineMs } = this;
    let current = earlier !== null && isActive(earlier) ? await followImport(session, earlier, deadlineMs) : null;
    if (current?.state !== 'succeeded') {
      const body = { ...source, ...readChoices(options, earlier?.choices.corrections ?? []) };
      const reading = unwrap(
        await session.api.POST('/api/v1/account-imports', { params: { header: idempotent() }, body }),
      ).body;
      current = await followImport(session, reading, deadlineMs);
      const hasObstacles = current.plan?.obstacles.length !== 0;
      session.printer.text(describePlan(current), options.dryRun === true || hasObstacles ? current : null);
      if (options.dryRun === true || hasObstacles || !(await this.confirm(current))) {
        session.printer.note('Nothing was changed.');
        return current;
      }
      const replacesData = current.plan?.replacedSites.length !== 0;
      const params = { path: { id: current.id }, header: idempotent() };
      current = await followImport(
        session,
        unwrap(await session.api.POST('/api/v1/account-imports/{id}/start', { params, body: { replacesData } })).body,
        deadlineMs,
      );
    }
    session.printer.summary(current, describeOutcome(current));
    return current;
  }

  private confirm({ plan }: AccountImport): Promise<boolean> {
    if (plan?.isOlderSource === true && this.options.all === true) return Promise.resolve(false);
    const replaced = plan?.replacedSites ?? [];
    const warning = `The files and databases of ${replaced.join(', ')} will be replaced, and kept as copies.`;
    if (this.options.yes === true) return Promise.resolve(true);
    if (this.prompt.isInteractive)
      return this.prompt.confirm(replaced.length === 0 ? 'Start the import?' : `${warning} Start the import?`);
    if (replaced.length > 0) throw new OperationFailed(warning, 'Confirm this with --yes.', EXIT.refused);
    return Promise.resolve(true);
  }
}

function assertStartable({ state, plan }: AccountImport): void {
  if (state === 'planned' && plan !== null && plan.obstacles.length > 0)
    throw new OperationFailed(
      plan.obstacles.join(' '),
      'Correct the plan with the flags in "directorate accounts import --help".',
      EXIT.refused,
    );
}
