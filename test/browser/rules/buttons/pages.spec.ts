import { expect, it } from 'vitest';
import { PAGES_WITH_PARAMETERS, ROUTER_PATHS } from './support/pages.js';

it("has a sample, or a reason, for each of the router's pages that shows one object", () => {
  const withParameters = ROUTER_PATHS.filter((path) => path.includes('$'));
  expect(Object.keys(PAGES_WITH_PARAMETERS).toSorted()).toEqual(withParameters.toSorted());
});
