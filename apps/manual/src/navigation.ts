import { parseMarkdown, readAttribute, readText } from './markdown.js';
import { INDEX, resolveLink } from './site-paths.js';

export interface NavigationGroup {
  readonly title: string;
  /** The sources of the group's pages. */
  readonly sources: readonly string[];
}

/** Reads the navigation from the manual's index: a group for each `##` heading, and a page for each list item. */
export function readNavigation(indexText: string): NavigationGroup[] {
  const tokens = parseMarkdown(indexText);
  const groups: { title: string; sources: string[] }[] = [];
  for (const [index, { type, tag }] of tokens.entries()) {
    if (type === 'heading_open' && tag === 'h2') groups.push({ title: readText(tokens[index + 1]), sources: [] });
    if (type !== 'list_item_open') continue;
    const link = tokens[index + 2]?.children?.find((child) => child.type === 'link_open');
    const target = link === undefined ? null : resolveLink(INDEX, readAttribute(link, 'href'));
    if (target !== null) groups.at(-1)?.sources.push(target.file);
  }
  return groups;
}
