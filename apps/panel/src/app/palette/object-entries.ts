import { queryOptions, useQueries, useQuery } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { objectClient } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { sitesQuery } from '../../api/hosting.js';
import { useSession } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { useDebounced } from '../../ui/debounced.js';
import { type PaletteEntry, splitWords } from './rank.js';
import { type ListedObject, SEARCHED_LISTS, type SearchedList } from './searched-lists.js';

/** One page holds all writer roles, whose list has no parameter `q`. */
const PAGE_SIZE = 256;
const TYPING_MS = 200;
/** The longest text that the parameter `q` accepts. */
const NAME_PART_MAX = 100;

/** Each opening of the search reads the lists again. Events do not, because there are dozens of lists. */
const listQuery = ({ path }: SearchedList, namePart: string | undefined, isEnabled: boolean) =>
  queryOptions({
    queryKey: ['search', path, namePart],
    queryFn: () => {
      const query = { limit: PAGE_SIZE, ...(namePart === undefined ? {} : { q: namePart }) };
      return answerOf(objectClient<ListedObject>(api, path).list(query));
    },
    enabled: isEnabled,
    gcTime: 0,
    refetchOnWindowFocus: false,
    meta: { isStill: true },
  });

/** Picks the word that is most likely a part of an object's name, and not of its noun. */
const chooseNamePart = (typed: string, { noun }: SearchedList): string | undefined =>
  splitWords(typed)
    .filter((word) => !splitWords(noun).includes(word))
    .toSorted((one, other) => other.length - one.length)[0]
    ?.slice(0, NAME_PART_MAX);

/** Returns the entries for the objects that the user may read. The manager searches a list that has several pages. */
export function useObjectEntries(typed: string): { readonly entries: PaletteEntry[]; readonly isLoading: boolean } {
  const navigate = useNavigate();
  const { scopes } = useSession();
  const settled = useDebounced(typed, TYPING_MS);
  const lists = SEARCHED_LISTS.filter(({ scope }) => scopes.includes(scope));
  const firstPages = useQueries({ queries: lists.map((list) => listQuery(list, undefined, true)) });
  const matches = useQueries({
    queries: lists.map((list, at) => {
      const namePart = chooseNamePart(settled, list) ?? '';
      return listQuery(list, namePart, namePart !== '' && typeof firstPages[at]?.data?.page.next === 'string');
    }),
  });
  const sites = useQuery(sitesQuery());
  const ofSites = (sites.data?.items ?? []).map(({ id, name, title, spec, status }): PaletteEntry => ({
    id: `site ${id}`,
    label: texts.palette.kinds.site,
    title,
    detail: status.availability.reason || status.reason,
    words: [texts.palette.kinds.site, name, ...spec.domains, 'domain certificate quota wp-admin suspend'].join(' '),
    run: () => void navigate({ to: '/sites/$siteId', params: { siteId: id } }),
  }));
  const others = lists.flatMap(({ noun, path, place }, at) => {
    const objects = [firstPages[at], matches[at]].flatMap((query) => query?.data?.items ?? []);
    return [...new Map(objects.map((object) => [object.id, object])).values()].map((object): PaletteEntry => {
      const detail = object.site ?? object.spec?.email ?? '';
      return {
        id: `${path} ${object.id}`,
        label: noun.charAt(0).toUpperCase() + noun.slice(1),
        title: object.name,
        detail,
        words: `${noun} ${detail} ${object.spec?.externalId ?? ''}`,
        run: () => void navigate({ href: place(object) }),
      };
    });
  });
  return {
    entries: [...ofSites, ...others],
    isLoading: [sites, ...firstPages, ...matches].some((one) => one.isLoading),
  };
}
