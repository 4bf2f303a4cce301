/** Reads commands from the guides, so that tests run what readers type. */
import { readFileSync } from 'node:fs';

/** Reads a file of the checkout. The tests run in its top directory. */
const readPage = (page: string): string => readFileSync(`docs/${page}`, 'utf8');

/** Lists the pages that the index has under "Getting started" and "How-to guides". */
export function listGuides(): string[] {
  const [, groups = ''] = /^## Getting started$(.*)^## Reference$/ms.exec(readPage('README.md')) ?? [];
  return [...groups.matchAll(/\]\(([\w-]+\.md)\)/g)].map(([, page = '']) => page);
}

/** Returns the commands in the code blocks, without comments. Blocks of YAML or JSON and diagrams have none. */
export function findCommands(markdown: string): string[] {
  return [...markdown.matchAll(/^ *```(\w*)\n(.*?)^ *```$/gms)]
    .filter(([, language = '', text = '']) => ['', 'sh', 'bash'].includes(language) && !text.includes('--> '))
    .flatMap(([, , text = '']) => text.replaceAll(/\\\n */g, '').split('\n'))
    .map((line) => line.replace(/(^| +)# .*$/, '').trim())
    .filter((line) => line !== '');
}

export interface Command {
  readonly page: string;
  /** The nearest heading above the command. It is empty under the title of the page. */
  readonly section: string;
  readonly command: string;
}

export function listCommands(page: string): Command[] {
  return readPage(page)
    .split(/^(?=##+ )/m)
    .flatMap((text) => {
      const [, section = ''] = /^##+ (.*)/.exec(text) ?? [];
      return findCommands(text).map((command) => ({ page, section, command }));
    });
}

/** For each example name or address of a guide, the one that a test uses. */
export type Examples = Readonly<Record<string, string>>;

export const replaceExamples = (command: string, examples: Examples): string =>
  Object.entries(examples).reduce((line, [example, own]) => line.replaceAll(example, own), command);

/** Returns the first command of a guide that begins with these words. Throws if the guide has none. */
export function guideCommand(page: string, beginning: string, examples: Examples = {}): string {
  const found = listCommands(page).find(({ command }) => command.startsWith(beginning));
  if (found === undefined) throw new Error(`${page} has no command "${beginning}" any more.`);
  return replaceExamples(found.command, examples);
}

/** Makes the arguments that run a line in a shell, in which `directorate` stands for the program `cliArgv`. */
export const toShellArgv = (line: string, cliArgv: readonly string[]): string[] => [
  'bash',
  '-ec',
  `cli=("$@"); directorate() { "\${cli[@]}" "$@"; }; ${line}`,
  'guide',
  ...cliArgv,
];
