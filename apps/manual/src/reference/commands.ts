import { escapeMarkdown } from './escape-markdown.js';

/** The escapes that the CLI writes into its man page. */
const ESCAPE = /\\(?:[-e&]|f[IR]|\(aq|\[u([\dA-F]+)\])/g;
const ESCAPED: Readonly<Record<string, string>> = { '\\-': '-', '\\e': '\\', '\\(aq': "'" };

const unescapeRoff = (line: string): string =>
  line.replaceAll(ESCAPE, (escape, hex: string | undefined) =>
    hex === undefined ? (ESCAPED[escape] ?? '') : String.fromCodePoint(Number.parseInt(hex, 16)),
  );

/**
 * Converts the CLI's man page, which is generated from the commands' definitions, to Markdown. The commands are grouped
 * by their first word.
 */
export function describeCommands(manPage: string): string {
  const lines = ['# All commands'];
  let group = '';
  let isExample = false;
  let isTerm = false;
  for (const line of manPage.trimEnd().split('\n')) {
    const [, macro, rest = line] = /^\.(\w+) ?(.*)$/.exec(line) ?? [];
    const text = unescapeRoff(rest);
    switch (macro) {
      case undefined:
        lines.push(isExample ? text : escapeMarkdown(text));
        break;
      case 'SH':
        // The groups take the place of the heading COMMANDS.
        if (text !== 'NAME' && text !== 'COMMANDS')
          lines.push('', `## ${text.charAt(0)}${text.slice(1).toLowerCase()}`);
        break;
      case 'SS': {
        const [first = '', ...below] = text.split(' ').slice(1).filter(isCommandName);
        if (first !== group) lines.push('', `## ${first}`);
        if (below.length > 0) lines.push('', `### ${first} ${below.join(' ')}`);
        lines.push('', `\`${text}\``, '');
        group = first;
        break;
      }
      case 'TP':
        isTerm = true;
        break;
      case 'B':
        lines.push(isTerm ? `- \`${text}\`:` : `\`${text}\``);
        isTerm = false;
        break;
      case 'EX':
      case 'EE':
        isExample = macro === 'EX';
        lines.push('```');
        break;
      case 'PP':
        lines.push('');
        break;
      case 'TH':
      case 'RS':
      case 'RE':
      case 'br':
        break;
      default:
        throw new Error(`The manual cannot convert the macro .${macro} of the man page.`);
    }
  }
  return lines.join('\n');
}

const isCommandName = (word: string): boolean => !/^[<[]/.test(word);
