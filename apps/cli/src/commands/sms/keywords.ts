import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import type { ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { commaList, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';

type Keyword = Schemas['SmsKeywordView'];
type Spec = Schemas['SmsKeywordSpec'];
type Action = NonNullable<Spec['action']>;

const kind = kindOf('sms-keyword');

const COLUMNS: readonly Column<Keyword>[] = [
  { heading: 'ORDER', cell: ({ spec }) => spec.order },
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'WORD', cell: ({ spec }) => (spec.word === '' ? 'any text' : spec.word) },
  { heading: 'NUMBERS', cell: ({ spec }) => (spec.numbers.length === 0 ? 'all' : spec.numbers) },
  { heading: 'ACTION', cell: ({ spec }) => spec.action.kind },
  {
    heading: 'VALUE',
    cell: ({ spec: { action } }) => ('text' in action ? action.text : 'url' in action ? action.url : action.to),
  },
];

interface KeywordOptions extends ControlledOptions {
  readonly word?: string;
  readonly numbers?: string[];
  readonly order?: number;
  readonly answer?: string;
  readonly post?: string;
  readonly mail?: string;
  readonly optOut?: string | true;
  readonly optIn?: string | true;
}

const asKeyword = (command: Command): Command =>
  command
    .option('--word <word>', 'first word of the message, case-insensitive; "" matches any text')
    .option('--answer <text>', 'reply with this text')
    .option('--post <url>', 'post the message to this URL; prompts for the signing secret')
    .option('--mail <address>', 'forward the message to this email address')
    .option('--opt-out [text]', 'stop sending to the phone, after this final reply')
    .option('--opt-in [text]', 'resume sending to the phone, starting with this reply')
    .option('--numbers <numbers>', 'match only messages to these of your numbers, comma-separated', commaList)
    .option('--order <number>', 'evaluation order; the matching keyword with the lowest number wins', wholeNumber);

/** Adds `sms keywords list | show | add | update | remove`. */
export function addSmsKeywords(sms: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = sms.command('keywords').alias('keyword').description('manage the rules for incoming messages');
  addKindCommands<Keyword, Keyword, KeywordOptions>(noun, sessionOf, {
    kind,
    columns: COLUMNS,
    help: {
      list: 'list the keywords in evaluation order',
      add: 'add a keyword: --answer, --post, --mail, --opt-out or --opt-in',
      remove: 'remove keywords; incoming messages then use the next matching keyword',
    },
    flags: {
      declare: asKeyword,
      // Without --word, the name of a new keyword is the word to match.
      toSpec: async ({ name, options, present }) => ({
        ...(present === null ? { word: name } : {}),
        ...(await specOf(options, prompt)),
      }),
      example: '--answer TEXT',
    },
  });
}

async function specOf(options: KeywordOptions, prompt: Prompt): Promise<Spec> {
  const { word, numbers, order } = options;
  const action = await actionOf(options, prompt);
  return {
    ...(word === undefined ? {} : { word }),
    ...(numbers === undefined ? {} : { numbers }),
    ...(order === undefined ? {} : { order }),
    ...(action === null ? {} : { action }),
  };
}

async function actionOf({ answer, post, mail, optOut, optIn }: KeywordOptions, prompt: Prompt): Promise<Action | null> {
  const given = [answer, post, mail, optOut, optIn].filter((one) => one !== undefined);
  if (given.length > 1) throw new UsageError('Specify only one of --answer, --post, --mail, --opt-out and --opt-in.');
  if (answer !== undefined) return { kind: 'answer', text: answer };
  if (post !== undefined)
    return { kind: 'post', url: post, secret: await prompt.secret('Signing secret for the posted messages: ') };
  if (mail !== undefined) return { kind: 'mail', to: mail };
  if (optOut !== undefined) return { kind: 'opt-out', text: optOut === true ? '' : optOut };
  return optIn === undefined ? null : { kind: 'opt-in', text: optIn === true ? '' : optIn };
}
