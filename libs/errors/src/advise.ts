import {
  type Call,
  type Remedy,
  REMEDY_OPERATIONS,
  REMEDY_PARAMETERS,
  type RemedyHeader,
  type RemedyOperation,
  type RemedyParameter,
  type RemedyPart,
  type RemedyWords,
  wordRemedy,
} from './remedy.js';

/** A remedy, and the hint that words it for users of the API. */
export interface Advice {
  readonly hint: string;
  readonly remedy: Remedy;
}

function wordCall({ operation, id, fields }: Call): string {
  const route = REMEDY_OPERATIONS[operation].replace(/\{\w+\}/, (placeholder) => id ?? placeholder);
  const settings = Object.entries(fields ?? {}).map(([name, value]: [string, unknown]) =>
    typeof value === 'object' ? JSON.stringify({ [name]: value }) : `${name}=${value as string | boolean}`,
  );
  return `with ${[route, ...settings].join(' and ')}`;
}

export const API_WORDS: RemedyWords = {
  call: wordCall,
  repeat: 'send the same request again',
  repeatWith: (name, value) =>
    `send the request again with ${REMEDY_PARAMETERS[name] === 'query' ? `${name}=${value}` : `"${name}": ${JSON.stringify(value)}`}`,
  reload: 'GET the object again',
  sendHeader: {
    Authorization:
      'send `Authorization: Bearer <token>`. To get a token, use POST /api/v1/sessions or POST /api/v1/tokens',
    'If-Match': 'GET the object first and send its ETag as If-Match. `If-Match: *` matches any revision',
    'X-CSRF-Token':
      'send the csrfToken from GET /api/v1/sessions/current in the X-CSRF-Token header, from a page served by this manager',
  },
};

/** The actions that `advise` accepts. */
export const actions = {
  call: (operation: RemedyOperation, details: Pick<Call, 'id' | 'fields'> = {}): RemedyPart => ({
    kind: 'call',
    operation,
    ...details,
  }),
  repeat: (): RemedyPart => ({ kind: 'repeat' }),
  repeatWith: (parameter: RemedyParameter, value: string | boolean = true): RemedyPart => ({
    kind: 'repeat-with',
    parameter,
    value,
  }),
  reload: (): RemedyPart => ({ kind: 'reload' }),
  sendHeader: (header: RemedyHeader): RemedyPart => ({ kind: 'send-header', header }),
};

type Hinted = Pick<Advice, 'hint'> & Partial<Advice>;
type Insert = string | RemedyPart | Hinted;

function toParts(insert: Insert): Remedy {
  if (typeof insert === 'string') return insert === '' ? [] : [{ kind: 'text', text: insert }];
  return 'kind' in insert ? [insert] : (insert.remedy ?? toParts(insert.hint));
}

/** Builds advice from a sentence with actions in it, such as advise`Add a store ${actions.call('stores.create')}.` */
export function advise(texts: TemplateStringsArray, ...inserts: readonly Insert[]): Advice {
  const remedy = texts.flatMap((text, index) => [...toParts(text), ...toParts(inserts[index] ?? '')]);
  return { hint: wordRemedy(remedy, API_WORDS), remedy };
}

/** Appends text to a hint, and to its remedy if it has one. */
export const extendAdvice = (advice: Hinted, text: string): Hinted =>
  advice.remedy === undefined ? { hint: `${advice.hint}${text}` } : advise`${advice}${text}`;

/** Copies the hint and the remedy of an error, to pass them on together. */
export const adviceOf = ({
  hint,
  remedy,
}: {
  readonly hint?: string | null | undefined;
  readonly remedy?: Remedy | undefined;
}): Partial<Advice> => ({ ...(typeof hint === 'string' && { hint }), ...(remedy !== undefined && { remedy }) });
