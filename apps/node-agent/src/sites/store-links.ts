import type { ServedSite } from '#libs/contracts';
import type { SitePort } from '#libs/host';
import { storeLinksOf, type WebPlaces } from '#libs/sites';

/**
 * Keeps the links that sandboxes see in `/srv/stores`. Under release 0.3, a site's real path had the name of its store,
 * and applications have saved that path. No link is removed, so such a path also works after a move.
 */
export async function linkStoreNames(port: SitePort, places: WebPlaces, served: readonly ServedSite[]): Promise<void> {
  const directory = storeLinksOf(places);
  const present = await port.entries(directory);
  const names = new Set(served.flatMap(({ store, formerStore = store }) => [store, formerStore]));
  for (const name of names) if (!present.has(name)) await port.setLink(`${directory}/${name}`, places.www);
}
