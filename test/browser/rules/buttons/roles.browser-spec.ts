import { afterAll, beforeAll, expect, it } from 'vitest';
import { WalkedCluster } from './support/walked-cluster.js';

const EVERY_PAGE = /^/;
const CUSTOMER_PAGES = /^\/(sites|tokens|sessions|account)(\/|$)/;
const PAGES_WITH_GRANTS = /^\/(sites|nodes|services)(\/|$)/;
/** Elsewhere, an admin has the same buttons as an operator. */
const ADMIN_PAGES = /^(?!\/(sites|services|accounts|plans|policies|addresses|mail|dns|sms\/(?!pairs)))/;

let cluster: WalkedCluster;

beforeAll(async () => {
  cluster = await WalkedCluster.start();
});
afterAll(() => cluster.stop());

it.for([
  ['owner', CUSTOMER_PAGES, 30],
  ['grantee', CUSTOMER_PAGES, 30],
  ['helper', PAGES_WITH_GRANTS, 50],
  ['viewer', EVERY_PAGE, 5],
  ['operator', EVERY_PAGE, 150],
  ['admin', ADMIN_PAGES, 50],
] as const)('offers the %s no button that the API refuses', { timeout: 900_000 }, async ([user, pages, least]) => {
  const { refusals, pressCount } = await cluster.walk(user, pages);
  expect(refusals).toEqual([]);
  expect(pressCount).toBeGreaterThan(least);
});
