import { createSearch, type Hit, type Results, type SearchEntry } from './search.js';

/** The script before this one defines it. */
declare const searchEntries: readonly SearchEntry[];

function createElement<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

function renderHit({ entry: { url, page, heading }, excerpt }: Hit): HTMLElement {
  const link = createElement('a', page === heading ? page : `${page} › ${heading}`);
  link.href = url;
  const pieces = excerpt.map(({ text, isMatch }) => (isMatch ? createElement('mark', text) : text));
  return createElement('li', link, createElement('p', ...pieces));
}

function describeResults(query: string, { total, isExact, hits }: Results): string {
  if (query.trim() === '') return 'Type a task, a command, a setting or an error code into the search field.';
  if (total === 0) return `Nothing was found for “${query}”.`;
  if (!isExact) return `No section has all the words of “${query}”. These come closest.`;
  const count = total === 1 ? '1 section matches' : `${total} sections match`;
  return `${count} “${query}”.${total > hits.length ? ` These are the best ${hits.length}.` : ''}`;
}

const field = document.querySelector<HTMLInputElement>('input[name=q]');
const status = document.querySelector('#search-status');
const list = document.querySelector('#search-results');
if (field === null || status === null || list === null) throw new Error('This is not the search page.');

const search = createSearch(searchEntries);
const showResults = (): void => {
  const results = search(field.value);
  status.textContent = describeResults(field.value, results);
  list.replaceChildren(...results.hits.map(renderHit));
};

field.value = new URLSearchParams(location.search).get('q') ?? '';
field.focus();
showResults();
field.addEventListener('input', () => {
  showResults();
  // The Back button then returns from a section to these results.
  history.replaceState(null, '', `?${new URLSearchParams({ q: field.value }).toString()}`);
});
