import { toMidSentence } from '../mid-sentence.js';
import { allCommands, type CommandInfo, type OptionInfo } from './command-tree.js';

export interface ManPage {
  readonly version: string;
  readonly root: CommandInfo;
  /** Each exit status with its meaning. */
  readonly exits: readonly (readonly [number, string])[];
}

/** Renders the manual page directorate(1) with man(7) macros. */
export function manPage({ version, root, exits }: ManPage): string {
  const commands = allCommands(root).filter(({ children }) => children.length === 0);
  return [
    `.TH DIRECTORATE 1 "" "Directorate ${version}" "User Commands"`,
    ...section('NAME', [`directorate \\- ${text(toMidSentence(root.description))}`]),
    ...section('SYNOPSIS', ['.B directorate', `[\\fIoptions\\fR] \\fIcommand\\fR [\\fIarguments\\fR]`]),
    ...section('DESCRIPTION', [
      text(
        'directorate uses only the public API of the cluster manager, so everything that it does can also be done with curl. The --curl option prints the requests.',
      ),
      text(
        'Objects are specified by name or id. Results go to standard output; progress and errors go to standard error.',
      ),
    ]),
    ...section('OPTIONS', root.options.flatMap(optionLines)),
    ...section('COMMANDS', commands.flatMap(commandLines)),
    ...section(
      'EXIT STATUS',
      exits.flatMap(([status, meaning]) => ['.TP', `.B ${status}`, text(meaning)]),
    ),
    ...section('ENVIRONMENT', [
      '.TP',
      '.B DIRECTORATE_URL',
      text('URL of the manager. --url overrides it.'),
      '.TP',
      '.B DIRECTORATE_TOKEN',
      text('Bearer token. It overrides the token of the last login, and --token overrides it.'),
      '.TP',
      '.B DIRECTORATE_CA_FILE',
      text('CA certificate of the cluster.'),
      '.TP',
      '.B DIRECTORATE_CLI_CONFIG',
      text(
        'The file in which login saves these three settings. The default is ~/.config/directorate/cli.yaml, or directorate/cli.yaml in XDG_CONFIG_HOME if that is set.',
      ),
    ]),
    ...section('EXAMPLES', [
      '.EX',
      text('directorate services add shop tcp/192.0.2.80:80 --create-address --wait'),
      text('directorate servers add shop --node node-1 --weight 2 --dry-run'),
      text('directorate export > cluster.yaml && directorate apply -f cluster.yaml'),
      text('directorate --curl services update shop --scheduler wrr'),
      text('source <(directorate completion bash)'),
      '.EE',
    ]),
    '',
  ].join('\n');
}

const section = (title: string, lines: readonly string[]): string[] => [`.SH ${title}`, ...lines];

/** Escapes the characters that troff would interpret: a leading dot, backslashes, hyphens, quotes and non-ASCII. */
function text(words: string): string {
  const escaped = words
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replaceAll("'", '\\(aq')
    .replace(
      /[^\x20-\x7e]/gu,
      (letter) => `\\[u${(letter.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}]`,
    );
  return /^[.']/.test(escaped) ? `\\&${escaped}` : escaped;
}

const optionLines = ({ usage, description, choices }: OptionInfo): string[] => [
  '.TP',
  `.B ${text(usage)}`,
  text(choices.length === 0 ? description : `${description}: ${choices.join(', ')}`),
];

function commandLines({ usage, aliases, description, options, examples }: CommandInfo): string[] {
  const own = options.filter(({ flags }) => !flags.includes('--help'));
  return [
    `.SS ${text(usage)}`,
    text(description === '' ? '' : description.charAt(0).toUpperCase() + description.slice(1) + '.'),
    ...(aliases.length === 0 ? [] : ['.br', text(`Also: ${aliases.join(', ')}.`)]),
    ...own.flatMap(optionLines),
    '.PP',
    examples.length === 1 ? 'Example:' : 'Examples:',
    '.RS',
    '.EX',
    ...examples.map(text),
    '.EE',
    '.RE',
  ].filter((line) => line !== '');
}
