import { isDeepStrictEqual } from 'node:util';
import type { DocumentSections } from '#libs/contracts';
import { hostingSections, type HostingView } from './hosting-sections.js';

type Sections = ReadonlyMap<string, DocumentSections>;

/** By the list of sites, which is the same object for as long as no site changes. */
const lastBuilt = new WeakMap<HostingView['sites'], { readonly view: HostingView; readonly sections: Sections }>();

/** Like `hostingSections`, but a change that does not concern hosting does not walk through all sites again. */
export function reuseOrBuildSections(view: HostingView): Sections {
  const last = lastBuilt.get(view.sites);
  if (last !== undefined && isDeepStrictEqual(last.view, view)) return last.sections;
  const sections = hostingSections(view);
  lastBuilt.set(view.sites, { view, sections });
  return sections;
}
