import { keepPreviousData, useInfiniteQuery, type UseInfiniteQueryResult } from '@tanstack/react-query';

type AskPage<Item> = (query: { limit: number; cursor?: string }) => Promise<{
  readonly items: readonly Item[];
  readonly page: { readonly next: string | null };
}>;

/** The most that the API gives at once. */
const LARGEST_PAGE = 500;
const LOG_PAGE = 100;

/** A query function that reads a list to its end: the one broken row may be on the last page. */
export const allOf =
  <Item>(ask: AskPage<Item>) =>
  async (context: { readonly signal: AbortSignal }): Promise<{ items: Item[] }> => {
    let answer = await ask({ limit: LARGEST_PAGE });
    const items = [...answer.items];
    while (answer.page.next !== null) {
      context.signal.throwIfAborted();
      answer = await ask({ limit: LARGEST_PAGE, cursor: answer.page.next });
      items.push(...answer.items);
    }
    return { items };
  };

/** A log, read from its newest end, a page at a time. */
export const usePaged = <Item>(
  queryKey: readonly unknown[],
  ask: AskPage<Item>,
  options: { readonly refetchInterval?: number; readonly enabled?: boolean } = {},
): UseInfiniteQueryResult<{ items: Item[] }> =>
  useInfiniteQuery({
    ...options,
    queryKey,
    queryFn: ({ pageParam: cursor }) => ask({ limit: LOG_PAGE, ...(cursor === '' ? {} : { cursor }) }),
    initialPageParam: '',
    getNextPageParam: ({ page }) => page.next,
    placeholderData: keepPreviousData,
    select: ({ pages }) => ({ items: pages.flatMap(({ items }) => items) }),
  });
