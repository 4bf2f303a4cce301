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
