/** The operations that a remedy can name, by their `operationId`. */
export const REMEDY_OPERATIONS = {
  'addresses.create': 'POST /api/v1/addresses',
  'changeControl.patch': 'PATCH /api/v1/change-control',
  'changeSets.create': 'POST /api/v1/change-sets',
  'cluster.setUp': 'PUT /api/v1/cluster',
  'confirmations.confirm': 'POST /api/v1/revisions/{number}/confirm',
  'directorSettings.listKernelSettings': 'GET /api/v1/kernel-settings',
  'directorSettings.patch': 'PATCH /api/v1/director-settings',
  'events.list': 'GET /api/v1/events',
  'failover.get': 'GET /api/v1/failover',
  'nodes.list': 'GET /api/v1/nodes',
  'policies.chooseDefault': 'PUT /api/v1/policies/default',
  'revisions.list': 'GET /api/v1/revisions',
  'revisions.undo': 'POST /api/v1/revisions/{number}/undo',
  'rollingRun.resume': 'POST /api/v1/rolling-run/resume',
  'siteMoves.cancel': 'POST /api/v1/sites/{id}/move/cancel',
  'siteMoves.move': 'POST /api/v1/sites/{id}/move',
  'siteMoves.release': 'POST /api/v1/sites/{id}/move/release',
  'stores.create': 'POST /api/v1/stores',
  'users.changePassword': 'POST /api/v1/users/me/password',
  'virtualServices.create': 'POST /api/v1/virtual-services',
  'virtualServices.patch': 'PATCH /api/v1/virtual-services/{id}',
  'writerRoles.list': 'GET /api/v1/writer-roles',
} as const;
export type RemedyOperation = keyof typeof REMEDY_OPERATIONS;

/** The parameters with which a request can be repeated, and where each one goes. */
export const REMEDY_PARAMETERS = {
  acceptOutage: 'body',
  acceptRemovals: 'body',
  acceptWarnings: 'body',
  code: 'body',
  confirm: 'query',
  confirmBlastRadius: 'query',
  createAddress: 'body',
  encoding: 'body',
  force: 'query',
  ignoreCapacity: 'body',
  insistOnAddresses: 'query',
  skipFaultyLines: 'body',
  step: 'query',
  thenDelete: 'body',
} as const;
export type RemedyParameter = keyof typeof REMEDY_PARAMETERS;

export const REMEDY_HEADERS = ['Authorization', 'If-Match', 'X-CSRF-Token'] as const;
export type RemedyHeader = (typeof REMEDY_HEADERS)[number];

/** The fields that a remedy can suggest for the request of an operation. */
export interface SuggestedFields {
  readonly since?: string;
  readonly acceptOutage?: true;
  readonly cutConnections?: true;
  readonly spec?: {
    readonly ports?: readonly string[];
    readonly health?: { readonly checks: readonly [{ readonly kind: string; readonly port?: number }] };
  };
}

export interface Call {
  readonly kind: 'call';
  readonly operation: RemedyOperation;
  /** The value of the path's parameter. */
  readonly id?: string;
  readonly fields?: SuggestedFields;
}

export type RemedyPart =
  | { readonly kind: 'text'; readonly text: string }
  | Call
  | { readonly kind: 'repeat' }
  | { readonly kind: 'repeat-with'; readonly parameter: RemedyParameter; readonly value: string | boolean }
  | { readonly kind: 'reload' }
  | { readonly kind: 'send-header'; readonly header: RemedyHeader };

/** Advice as a sequence of text and of actions, which each client puts into its own words. */
export type Remedy = readonly RemedyPart[];

/** How one client words the actions. A call is a phrase like "with `nodes list`". The others begin with a verb. */
export interface RemedyWords {
  readonly call: (call: Call) => string;
  readonly repeat: string;
  readonly repeatWith: (parameter: RemedyParameter, value: string | boolean) => string;
  readonly reload: string;
  readonly sendHeader: Readonly<Record<RemedyHeader, string>>;
}

function wordPart(part: RemedyPart, words: RemedyWords): string {
  switch (part.kind) {
    case 'text':
      return part.text;
    case 'call':
      return words.call(part);
    case 'repeat':
    case 'reload':
      return words[part.kind];
    case 'repeat-with':
      return words.repeatWith(part.parameter, part.value);
    case 'send-header':
      return words.sendHeader[part.header];
  }
}

/** Joins the parts of a remedy. An action that begins a sentence gets a capital letter. */
export const wordRemedy = (remedy: Remedy, words: RemedyWords): string =>
  remedy.reduce((text, part) => {
    const phrase = wordPart(part, words);
    const isFirstWord = part.kind !== 'text' && (text === '' || text.endsWith('. '));
    return text + (isFirstWord ? phrase.charAt(0).toUpperCase() + phrase.slice(1) : phrase);
  }, '');

function isKnownPart(part: unknown): part is RemedyPart {
  const { kind, text, operation, parameter, header } = Object(part) as Record<string, unknown>;
  if (kind === 'text') return typeof text === 'string';
  if (kind === 'call') return Object.hasOwn(REMEDY_OPERATIONS, String(operation));
  if (kind === 'repeat-with') return Object.hasOwn(REMEDY_PARAMETERS, String(parameter));
  if (kind === 'send-header') return REMEDY_HEADERS.some((known) => known === header);
  return kind === 'repeat' || kind === 'reload';
}

/** Returns the remedy of an answer, unless it has an action that this program does not know. */
export const readRemedy = (value: unknown): Remedy | undefined =>
  Array.isArray(value) && value.length > 0 && value.every(isKnownPart) ? value : undefined;

/** Anything with advice that a client has received: a problem, a field's error, a failed operation or a change. */
export interface ReceivedAdvice {
  readonly hint?: string | null | undefined;
  readonly remedy?: unknown;
}

/** Words the remedy for one client. Without a remedy that the client knows, the hint is used as it is. */
export function wordAdvice({ hint, remedy }: ReceivedAdvice, words: RemedyWords): string | undefined {
  const known = readRemedy(remedy);
  return known === undefined ? (hint ?? undefined) : wordRemedy(known, words);
}
