import { globSync, readFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import Eleventy from '@11ty/eleventy';
import { findOutline, renderPage, SEARCH_PAGE, type Site } from './layout.js';
import { renderMarkdown } from './markdown.js';
import { readNavigation } from './navigation.js';
import { readOutline } from './outline.js';
import { describeCommands } from './reference/commands.js';
import { describeOperations, type OpenApiDocument } from './reference/operations.js';
import { listSearchEntries } from './search-entries.js';
import { CHANGELOG, findPagePath, INDEX, MAN_PAGE, OPENAPI } from './site-paths.js';

/** The data that Eleventy passes to a template. */
interface PageData {
  /** Only the pages that have no Markdown file in docs/ name their source. */
  readonly source?: string;
  readonly page: { readonly inputPath: string };
  readonly content: string;
}

const SEARCH_ENTRIES = 'assets/search-entries.js';
const SEARCH_MAIN = `<h1>Search</h1>
<p id="search-status" role="status"></p>
<noscript><p>The search needs JavaScript. The <a href="index.html">index</a> lists all pages.</p></noscript>
<ol id="search-results"></ol>`;

/** The settings of a template whose function returns the whole file. */
const SCRIPTED = { layout: false, templateEngineOverride: '11ty.js' };

/** Writes the manual's pages, and the entries of its search, to the directory `out`. */
export async function buildPages(project: string, out: string): Promise<void> {
  const read = (file: string): string => readFileSync(join(project, file), 'utf8');
  const derived = new Map([
    [CHANGELOG, read(CHANGELOG)],
    [MAN_PAGE, describeCommands(read(MAN_PAGE))],
    [OPENAPI, describeOperations(JSON.parse(read(OPENAPI)) as OpenApiDocument)],
  ]);
  const sources = [...globSync('docs/**/*.md', { cwd: project }).sort(), ...derived.keys()];
  const site: Site = {
    version: (JSON.parse(read('package.json')) as { version: string }).version,
    navigation: readNavigation(read(INDEX)),
    outlines: new Map(sources.map((source) => [source, readOutline(derived.get(source) ?? read(source), source)])),
  };
  const findSource = ({ source, page }: PageData): string => source ?? relative(project, page.inputPath);
  const renderLayout = (data: PageData): string => {
    const { source, title } = findOutline(site, findSource(data));
    return renderPage(site, { path: findPagePath(source), title, main: data.content });
  };
  const renderSearch = (): string =>
    renderPage(site, {
      path: SEARCH_PAGE,
      title: 'Search',
      main: SEARCH_MAIN,
      scripts: [SEARCH_ENTRIES, 'assets/search-page.js'],
    });
  // The entries are a script and not JSON, because a page that was opened from a disk may not fetch files.
  const renderEntries = (): string => `globalThis.searchEntries = ${JSON.stringify(listSearchEntries(site))};\n`;

  // Eleventy expects paths that are relative to the working directory.
  const eleventy = new Eleventy(relative('.', join(project, 'docs')), relative('.', out), {
    configPath: false,
    quietMode: true,
    config(config) {
      config.setUseGitIgnore(false);
      config.setTemplateFormats(['md', '11ty.js']);
      // Otherwise Liquid would interpret `{{…}}`, which the manual shows in templates of requests.
      config.addGlobalData('templateEngineOverride', 'md');
      config.setLibrary('md', { render: (text, data: PageData) => renderMarkdown(text, findSource(data)) });
      config.addGlobalData('layout', 'page.11ty.js');
      config.addGlobalData('permalink', () => (data: PageData) => findPagePath(findSource(data)));
      config.addTemplate('_includes/page.11ty.js', { render: renderLayout });
      for (const [source, text] of derived) config.addTemplate(`${basename(source)}.md`, text, { source });
      config.addTemplate('search.11ty.js', { render: renderSearch }, { ...SCRIPTED, permalink: SEARCH_PAGE });
      config.addTemplate('entries.11ty.js', { render: renderEntries }, { ...SCRIPTED, permalink: SEARCH_ENTRIES });
    },
  });
  eleventy.disableLogger();
  await eleventy.write();
}
