import type { Request, Route } from 'playwright-core';
import type { Schemas } from '#libs/api-client';
import type { ApiClient, ProblemBody } from '../../../../e2e/harness/api-client.js';
import type { ApiRoute } from '../../../../e2e/harness/api-routes.js';

/** Requests that are posted, but only ask the manager or a played node a question. The page needs their answers. */
const QUESTIONS = /\/((sites|mail-services)\/.*\/examine|sources|decode|[a-z]+-previews|route-trials)$/;
/**
 * Routes without a dry run that are really called, because the site's state decides about them. They only send commands
 * to the played nodes. Any other such route could make the manager connect somewhere, and is judged by its scopes.
 */
const HARMLESS = /^\/(sites|databases)\/\{id\}\/(?!.*(compare|imap)$)/;
/** The grants that open the routes which are judged by their scopes. */
const GRANTED: Readonly<Record<string, Schemas['GrantedResource']>> = {
  nodes: 'node',
  'virtual-services': 'virtual-service',
  drains: 'virtual-service',
  'mail-domains': 'site',
  'dns-zones': 'site',
};
/** A site that an operator has suspended accepts a patch that changes nothing, but no user opens a form for that. */
const SITE_CHANGE = { spec: { phpSettings: { memoryLimitMegabytes: 160 } } };

const password = 'a password of a walk';
/** What replaces the parts of an example that the sample site would find invalid. */
const SITE_OBJECTS: Readonly<Record<string, object>> = {
  '/databases': { spec: {} },
  '/database-users': { spec: { password } },
  '/mail-domains': { name: 'www.blog.example' },
  '/mail-forwarders': { name: 'new@blog.example' },
  '/mailboxes': { name: 'new@blog.example', spec: { password } },
  '/protected-directories': { spec: { path: '/new', user: 'new', password } },
  '/upload-accounts': { spec: { password } },
};

/** What a user would enter into a form that the walk has left empty. Null where the role alone decides. */
function fillIn({ path, example }: ApiRoute, { site, ...sent }: { site?: string } = {}): object | null {
  if (path === '/api/v1/tokens') return { ...sent, name: 'walk' };
  if (path === '/api/v1/sites') return { spec: { domains: ['new.example'] } };
  if (site !== undefined) return { ...(example as object), site, ...SITE_OBJECTS[tailOf(path)] };
  return HARMLESS.test(tailOf(path)) ? ((example as object | undefined) ?? null) : null;
}

export interface Refusal {
  /** The method and the path template, such as `DELETE /plans/{id}`. */
  readonly route: string;
  readonly detail: string;
}

const tailOf = (path: string): string => path.slice('/api/v1'.length);

function readObjection(body: unknown): string | null {
  const { code, detail = '' } = body as Partial<ProblemBody>;
  return code === 'forbidden' || code === 'conflict' ? detail : null;
}

/** Finds out whether the API would refuse a user's requests for the role or for a state, and keeps them from acting. */
export class Judge {
  constructor(
    private readonly routes: readonly ApiRoute[],
    private readonly client: ApiClient,
    private readonly scopes: readonly string[],
    private readonly grants: readonly Schemas['Grant'][],
  ) {}

  /** Returns the route of a request. A literal part of a path wins over a parameter. */
  private findRoute(request: Request): ApiRoute {
    const { pathname } = new URL(request.url());
    const [route] = this.routes
      .filter(({ method }) => method === request.method())
      .filter(({ path }) => new RegExp(`^${path.replaceAll(/\{\w+\}/g, '[^/]*')}$`).test(pathname))
      .toSorted((one, other) => one.path.split('{').length - other.path.split('{').length);
    if (route === undefined) throw new Error(`The panel calls ${request.method()} ${pathname}, which is no route.`);
    return route;
  }

  private describe(request: Request, detail: string): Refusal {
    return { route: `${request.method()} ${tailOf(this.findRoute(request).path)}`, detail };
  }

  /** Judges a request that `intercept` has let pass. */
  async judgeAnswer(request: Request): Promise<Refusal | null> {
    const answer = await request.response();
    if (answer === null || ![403, 409].includes(answer.status())) return null;
    const objection = readObjection(await answer.json());
    return objection === null ? null : this.describe(request, objection);
  }

  /** Lets a request pass if it changes nothing. Otherwise judges it, and answers it with an error. */
  async intercept(intercepted: Route): Promise<Refusal | null> {
    const request = intercepted.request();
    const url = new URL(request.url());
    if (request.method() === 'GET' || QUESTIONS.test(url.pathname)) return intercepted.continue().then(() => null);
    const route = this.findRoute(request);
    const detail = await this.findObjection(request, route);
    if (url.searchParams.get('dryRun') === 'true') await intercepted.continue();
    else await intercepted.fulfill({ status: 400, json: { status: 400, code: 'invalid-input', detail: 'Not sent.' } });
    return detail === null ? null : this.describe(request, detail);
  }

  private async findObjection(request: Request, route: ApiRoute): Promise<string | null> {
    const url = new URL(request.url());
    if (route.hasDryRun) url.searchParams.set('dryRun', 'true');
    else if (!HARMLESS.test(tailOf(route.path))) {
      const resource = GRANTED[tailOf(route.path).split('/')[1] ?? ''];
      const held = [
        ...this.scopes,
        ...this.grants.flatMap((grant) => (grant.resource === resource ? grant.scopes : [])),
      ];
      const isAllowed = route.scopes.length === 0 || route.scopes.some((scope) => held.includes(scope));
      return isAllowed ? null : `It needs ${route.scopes.join(' or ')}.`;
    }
    const method = route.method.toLowerCase() as Lowercase<ApiRoute['method']>;
    const send = (body?: object) =>
      this.client.call(method, tailOf(url.pathname) + url.search, { 'if-match': '*' }).send(body);
    const body = (request.postDataJSON() ?? undefined) as { site?: string } | undefined;
    let answer = await send(body);
    // The walk leaves the fields empty, and the API checks an object's state only after it has validated the input.
    const filled = answer.status === 400 ? fillIn(route, body) : null;
    if (filled !== null) answer = await send(filled);
    else if (answer.ok && method === 'patch' && route.path === '/api/v1/sites/{id}') answer = await send(SITE_CHANGE);
    return readObjection(answer.body);
  }
}
