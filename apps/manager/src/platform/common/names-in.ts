import { joinNames } from '#libs/domain';

const NAMED_AT_MOST = 5;

/** Lists the first few names for an error message, and says how many more there are. */
export function namesIn(objects: readonly { readonly name: string }[]): string {
  const names = objects.map(({ name }) => name);
  return joinNames(names, NAMED_AT_MOST);
}
