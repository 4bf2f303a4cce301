import { readFileSync } from 'node:fs';
import { SITE_TABS } from '../../../../../apps/panel/src/pages/sites/site-tabs.js';

const readSource = (path: string): string =>
  readFileSync(new URL(`../../../../../apps/panel/src/${path}`, import.meta.url), 'utf8');

/** The paths of the panel's pages, with parameters such as `$siteId`. */
export const ROUTER_PATHS: readonly string[] = [
  ...readSource('app/router.tsx').matchAll(/(?:page\(\s*|\bpath: )'(\/[^']*)'/g),
].map(([, path]) => path!);

const NODE_TABS = [...readSource('pages/nodes/node/node.tsx').matchAll(/eventKey="(?!overview)(\w+)"/g)].map(
  ([, tab]) => tab!,
);

/** The ids of the objects whose pages are walked. */
export interface Samples {
  readonly node: string;
  readonly service: string;
  readonly account: string;
  readonly site: string;
  readonly operation: string;
}

type Pages = (samples: Samples) => string[];

/** The pages that stand for each path with a parameter, or the reason why there are none. */
export const PAGES_WITH_PARAMETERS: Readonly<Record<string, Pages | string>> = {
  '/nodes/$nodeId': ({ node }) => [`/nodes/${node}`],
  '/nodes/$nodeId/$tab': ({ node }) => NODE_TABS.map((tab) => `/nodes/${node}/${tab}`),
  '/services/$id': ({ service }) => [`/services/${service}`],
  '/accounts/$accountId': ({ account }) => [`/accounts/${account}`],
  '/sites/$siteId': ({ site }) => [`/sites/${site}`],
  '/sites/$siteId/$tab': ({ site }) => SITE_TABS.map((tab) => `/sites/${site}/${tab}`),
  '/operations/$operationId': ({ operation }) => [`/operations/${operation}`],
  '/account-imports/$importId': 'An import needs a real agent. test/browser/site-imports presses its buttons.',
  '/sms/messages/$messageId': 'A message needs a real gateway. test/browser/sms presses its buttons.',
};

export function listPages(samples: Samples, wanted: RegExp): string[] {
  return ROUTER_PATHS.filter((path) => wanted.test(path)).flatMap((path) => {
    const pages = PAGES_WITH_PARAMETERS[path] ?? ((): string[] => [path]);
    return typeof pages === 'string' ? [] : pages(samples);
  });
}
