import { parseMarkdown, readAttribute, readText } from './markdown.js';

/** A heading, with the text between it and the next heading. */
export interface Section {
  readonly level: number;
  readonly anchor: string;
  readonly heading: string;
  readonly text: string;
}

export interface Outline {
  /** The path in the project of the page's source. */
  readonly source: string;
  readonly title: string;
  readonly sections: readonly Section[];
}

export function readOutline(text: string, source: string): Outline {
  const tokens = parseMarkdown(text);
  const starts = [...tokens.keys()].filter((index) => tokens[index]?.type === 'heading_open');
  const sections = starts.map((start, place) => {
    const [open, heading, ...body] = tokens.slice(start, starts[place + 1]);
    return {
      level: Number(open?.tag.slice(1)),
      anchor: readAttribute(open, 'id'),
      heading: readText(heading),
      text: body.map(readText).join(' ').replaceAll(/\s+/g, ' ').trim(),
    };
  });
  const [first] = sections;
  if (first?.level !== 1) throw new Error(`${source} must begin with a title, such as "# Backups".`);
  return { source, title: first.heading, sections };
}
