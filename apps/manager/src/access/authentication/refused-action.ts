import { KINDS } from '#libs/kinds';

const VERBS: Readonly<Record<string, string>> = { POST: 'create', PUT: 'update', PATCH: 'update', DELETE: 'delete' };

export interface RefusedAction {
  /** Worded like the action of an accepted request, such as `site.update` or `site.backups.restore`. */
  readonly action: string;
  /** The type of the object that the route is about. */
  readonly type: string;
}

/** Names what a request wanted to do. `route` is a path template such as `/api/v1/sites/:id/purge`. */
export function nameRefusedAction(method: string, route: string): RefusedAction {
  const kind = KINDS.find(({ path }) => path !== null && `${route}/`.startsWith(`${path}/`));
  const parts = route.slice((kind?.path ?? '/api/v1').length + 1).split('/');
  const type = kind?.type ?? parts.shift()?.replace(/s$/, '') ?? '';
  const words = parts.filter((part) => part !== '' && !part.startsWith(':'));
  const endsWithVerb = method === 'POST' && words.at(-1)?.endsWith('s') === false;
  return { type, action: [type, ...words, ...(endsWithVerb ? [] : [VERBS[method]])].join('.') };
}
