import type { Schemas } from '#libs/api-client/browser';

type Line = Schemas['SiteLogLineView'];

/** How PHP and PHP-FPM begin a message. The lines of a stack trace have no such beginning. */
const MESSAGE_START = /^(?:PHP (?!Stack trace)[A-Z][\w ]*|NOTICE|WARNING|ERROR|ALERT):/;
/** The times are whole seconds, and a second may end within a message. */
const MESSAGE_SPAN_MS = 1000;

/** Joins the lines of each PHP message, so that it reads downwards in a list that starts with the newest entry. */
export function groupEntries(oldestFirst: readonly Line[]): Line[] {
  const entries: Line[] = [];
  const openByNode = new Map<string, Line>();
  for (const line of oldestFirst) {
    const open = line.log === 'php' && !MESSAGE_START.test(line.text) ? openByNode.get(line.node) : undefined;
    if (open !== undefined && Date.parse(line.at) - Date.parse(open.at) <= MESSAGE_SPAN_MS) {
      open.text += `\n${line.text}`;
      continue;
    }
    const entry = { ...line };
    entries.push(entry);
    if (line.log === 'php') openByNode.set(line.node, entry);
  }
  return entries.toReversed();
}
