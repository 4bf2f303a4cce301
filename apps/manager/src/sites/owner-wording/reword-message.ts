/** The names that mean nothing to the owner of a site. */
export interface ClusterNames {
  readonly nodes: readonly string[];
  readonly stores: readonly string[];
}

const ASK_THE_PROVIDER = 'Ask your provider for the details.';
/** A word that is part of a path, a domain or an address, or stands in quotes, is the user's own text. */
const START = String.raw`(?<![^\s(])`;
const END = String.raw`(?=$|[\s)]|['\u2019]s\b|[.,:;](?:\s|$))`;
const DETERMINER = String.raw`(?:the|an?|no|its|this|that|each|every|all|any|one|another|other|site's|\d+)`;

const compileWords = (pattern: string, flags = 'gi'): RegExp => new RegExp(`${START}(?:${pattern})${END}`, flags);
const joinNames = (names: readonly string[]): string =>
  `(?:${names.map((name) => name.replaceAll(/[^\w-]/g, String.raw`\$&`)).join('|') || '(?!)'})`;

/** What only an operator can understand or do. */
const FOR_OPERATORS = compileWords(
  String.raw`cgroups?|uid \d+|${DETERMINER} agents?|the role \S+|writer role|"directorate(?:-agent)?|Check the (?:state of the )?node`,
  'i',
);
const NODE = compileWords(`(${DETERMINER}) (?:(?:mail |storage |database )?node|app server)(s?)`);

/**
 * Returns a function that rewrites a message for the owner of a site. Nodes become "the server", stores become
 * "storage", and sentences for operators are left out.
 */
export function createRewording({ nodes, stores }: ClusterNames): (message: string) => string {
  const anyNode = joinNames(nodes);
  const prefix = new RegExp(`^${anyNode}: `);
  // A node may have a name such as "mail", so a plain word counts only where a message would name a node.
  const distinctNode = joinNames(nodes.filter((name) => /[^a-z]/.test(name)));
  const firstNode = `(?:(?:[Tt]he )?node ${anyNode}|${distinctNode}|(?<=^|[.:] | on | by |Only )${anyNode})`;
  const namedNodes = compileWords(`${firstNode}(?:(?:,| and) ${anyNode})*`, 'g');
  const store = compileWords(`(${DETERMINER}) stores?(?: ${joinNames(stores)})?`);
  return (message) => {
    const sentences = message.replace(prefix, '').split(/(?<=\.) /);
    const kept = sentences.filter((sentence) => !FOR_OPERATORS.test(sentence));
    return [...kept, ...(kept.length < sentences.length ? [ASK_THE_PROVIDER] : [])]
      .join(' ')
      .replace(namedNodes, 'the server')
      .replace(NODE, (_all, word: string, plural: string) => `${word.replace(/^(a)n$/i, '$1')} server${plural}`)
      .replace(store, '$1 storage')
      .replaceAll(/(?<=^|\. )the server/g, 'The server');
  };
}
