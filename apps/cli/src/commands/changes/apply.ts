import { type Command, Option } from 'commander';
import { joinNames } from '#libs/domain';
import { asControlledChange, describeOutcome, isAwaited, secondsOf, type ControlledOptions } from '../../change.js';
import { EXIT, OperationFailed, UsageError } from '../../exit-codes.js';
import { readDocuments } from '../../apply/document.js';
import { APPLY_KINDS } from '../../apply/kinds/index.js';
import { KINDS, type Kind } from '../../apply/kinds.js';
import { planOf } from '../../apply/plan.js';
import { readPresent } from '../../apply/present.js';
import type { PresentState } from '../../apply/present-state.js';
import type { SourceDocument } from '../../apply/source-document.js';
import { EditRequests, type Preview, type SetAnswer } from '../../apply/preview.js';
import { renderPreview } from '../../apply/render.js';
import { documentsOf } from '../../apply/export.js';
import { resolveSiteNames } from '../../apply/site-names.js';
import { readSources } from '../../apply/sources.js';
import { isResuming, keepSuspended } from '../../apply/suspensions.js';
import { commaList, many } from '../../options.js';
import type { Session, CliWorld, SessionOf } from '../../session.js';
import { type EncodingOption, encodingOption, readEncodedText } from '../../text-file.js';

interface ApplyOptions extends ControlledOptions, EncodingOption {
  readonly filename: string[];
  readonly set: string;
  readonly prune?: boolean;
  readonly yes?: boolean;
  readonly exitCode?: boolean;
  readonly updateSecrets?: boolean;
  readonly suspended?: 'keep' | 'resume';
}

const SET = /^[a-zA-Z0-9._-]{1,40}$/;
const TITLE_MAX = 200;
const NAMED_AT_MOST = 10;

/** Adds `apply` and `export`, which manage the cluster's configuration as YAML or JSON documents. */
export function addApply(
  program: Command,
  sessionOf: SessionOf,
  world: Pick<CliWorld, 'environment' | 'prompt'>,
): void {
  asControlledChange(program.command('apply'))
    .description('make the cluster match YAML or JSON documents')
    .requiredOption('-f, --filename <path>', 'a file, a directory, or "-" for standard input; may be repeated', many)
    .addOption(encodingOption())
    .option('--prune', 'delete objects that apply created in this --set and that are no longer in the documents')
    .option('--set <name>', 'name of the set that tracks the objects created by apply', 'default')
    .option('--update-secrets', 'also give existing objects the secrets from the environment, such as passwordFrom')
    .addOption(
      new Option(
        '--suspended <choice>',
        'what to do with a suspended account, site or mailbox that the documents describe as active',
      ).choices(['keep', 'resume']),
    )
    .option('-y, --yes', 'do not ask for confirmation')
    .option('--exit-code', 'with --dry-run: exit with status 9 if there are changes')
    .action(async (options: ApplyOptions, command: Command) => {
      if (!SET.test(options.set))
        throw new UsageError('--set may contain only letters, digits, dots, hyphens and underscores (at most 40).');
      const session = sessionOf(command);
      const documents = readDocuments(
        readSources(options.filename, (path) => readEncodedText(path, options, session.printer)),
      );
      // Refuse empty input. A program that generates the documents may have failed, and --prune would then delete every
      // object in the set.
      if (documents.length === 0) throw new UsageError(`No documents in ${sourceOf(options)}: nothing was changed.`);
      const present = await readPresent(session, kindsOf(documents, options.prune === true));
      const plan = planOf(resolveSiteNames(documents, present), present, {
        set: options.set,
        prune: options.prune === true,
        environment: world.environment,
        updatesSecrets: options.updateSecrets === true,
      });
      const edits = options.suspended === 'keep' ? plan.edits.map(keepSuspended) : plan.edits;
      const title = `Apply ${options.filename.join(', ')}`.slice(0, TITLE_MAX);
      const requests = new EditRequests(session, world.environment, title, options);
      const preview = await requests.preview({ ...plan, edits });
      if (preview.edits.length === 0) {
        const repeated = isAwaited(options) && options.dryRun !== true ? await requests.repeatUnfinished() : null;
        if (repeated?.operation) await session.follow(repeated.operation, secondsOf(options.wait ?? true));
        session.printer.text(null, documentOf(preview, null));
        session.printer.note('The cluster already matches the documents; nothing was changed.');
        return;
      }
      session.printer.text(
        renderPreview(preview, namesOf(present)),
        options.dryRun === true ? documentOf(preview, null) : null,
      );
      if (options.dryRun === true) {
        session.printer.note('Nothing was changed.');
        if (options.exitCode === true)
          throw new OperationFailed('The cluster differs from the documents.', undefined, EXIT.differs);
        return;
      }
      if (options.suspended === undefined) refuseResuming(preview);
      await confirmApply(options, world);
      await finish(session, preview, await requests.execute(preview.edits.map(({ edit }) => edit)), options);
    });

  program
    .command('export')
    .description('print the current configuration as documents for apply')
    .option('--kinds <kinds>', `export only these kinds, comma-separated: ${KINDS.join(', ')}`, commaList)
    .action(async ({ kinds }: { readonly kinds?: string[] }, command: Command) => {
      const unknown = (kinds ?? []).filter((word) => !KINDS.some((kind) => kind === word));
      if (unknown.length > 0)
        throw new UsageError(`Unknown kind: ${unknown.join(', ')}. Kinds are ${KINDS.join(', ')}.`);
      const session = sessionOf(command);
      const wanted = KINDS.filter((kind) => kinds?.includes(kind) ?? true);
      const present = await readPresent(session, new Set(wanted));
      session.printer.documents(documentsOf(present, wanted));
    });
}

const sourceOf = ({ filename }: ApplyOptions): string =>
  filename.map((path) => (path === '-' ? 'standard input' : path)).join(', ');

/** Policies and sites are fetched along with the objects that refer to them. */
function kindsOf(documents: readonly SourceDocument[], prune: boolean): Set<Kind> {
  const kinds = new Set<Kind>(documents.map(({ kind }) => kind));
  if (kinds.has('virtual-service')) kinds.add('policy');
  if (documents.some(({ body }) => 'site' in body)) kinds.add('site');
  if (prune) for (const kind of KINDS) if (APPLY_KINDS[kind].isTagged) kinds.add(kind);
  return kinds;
}

function namesOf(present: PresentState): (id: string) => string {
  const names = new Map<string, string>();
  for (const { id, name } of present.nodes) names.set(id, name);
  for (const [, { id, name }] of present.all('policy')) names.set(id, name);
  return (id) => names.get(id) ?? id;
}

function refuseResuming({ edits }: Preview): void {
  const titles = edits.flatMap(({ edit }) => (isResuming(edit) ? [edit.title] : []));
  if (titles.length === 0) return;
  throw new OperationFailed(
    `Nothing was changed, because the documents would resume ${joinNames(titles, NAMED_AT_MOST)}.`,
    'Add --suspended keep to apply only the other changes, or --suspended resume.',
    EXIT.refused,
  );
}

async function confirmApply({ yes, filename }: ApplyOptions, { prompt }: Pick<CliWorld, 'prompt'>): Promise<void> {
  if (yes === true) return;
  if (!prompt.isInteractive || filename.includes('-')) {
    throw new UsageError(
      'Cannot ask for confirmation without a terminal. Review the changes with --dry-run, then add --yes.',
    );
  }
  if (await prompt.confirm('Apply these changes?')) return;
  throw new OperationFailed('Nothing was changed.', undefined, EXIT.refused);
}

async function finish(
  session: Session,
  preview: Preview,
  answer: SetAnswer | null,
  options: ApplyOptions,
): Promise<void> {
  const { isBrief } = session.printer;
  const begun = answer?.operation ?? null;
  const operation =
    begun !== null && isAwaited(options)
      ? await session.follow(begun, secondsOf(options.wait ?? true), { isBrief })
      : begun;
  const { edits } = preview;
  const shown = operation === null ? {} : { operation: operation.id, state: operation.state };
  const revision = answer?.revision ?? null;
  const result = { ...documentOf(preview, answer), operation };
  if (isBrief && operation !== null) session.printer.summary(result, describeOutcome(operation, revision));
  else
    session.printer.object(result, {
      changed: true,
      edits: edits.length,
      ...shown,
      ...(revision === null ? {} : { revision }),
    });
  if (answer?.hint !== undefined) session.printer.note(`→ ${answer.hint}`);
}

/** Builds the result for `-o json` and `-o yaml`. */
function documentOf({ edits, unchanged, machines, impact }: Preview, answer: SetAnswer | null): object {
  return {
    changed: edits.length > 0,
    unchanged,
    edits: edits.map(({ edit: { action, kind, title, owner }, fields }) => ({ action, kind, title, owner, fields })),
    plan: machines,
    impact,
    operation: answer?.operation ?? null,
    revision: answer?.revision ?? null,
  };
}
