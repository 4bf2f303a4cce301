import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { KINDS } from '#libs/kinds';
import { SUBJECTS } from '../../e2e/rules/support/subjects.js';
import { API_SETTINGS, readRecord } from './support/api-settings.js';
import { CREATION_FORMS } from './support/creation-forms.js';
import { EDIT_FORMS, subjectOf } from './support/edit-forms.js';
import { SETTINGS_NOT_WALKED, SETTINGS_WITHOUT_INPUT } from './support/exceptions.js';
import { FILES_WITH_OWN_REQUESTS, UNWALKED_FILES, WALKED_FILES } from './support/form-files.js';

const PANEL = fileURLToPath(new URL('../../../apps/panel/src/', import.meta.url));
const SOURCES = new Map(
  globSync('**/*.{ts,tsx}', { cwd: PANEL, exclude: ['**/*.spec.ts'] }).map((file) => [
    file,
    readFileSync(PANEL + file, 'utf8'),
  ]),
);
const listFiles = (pattern: RegExp): string[] =>
  [...SOURCES].flatMap(([file, text]) => (pattern.test(text) ? file : [])).toSorted();

describe('the panel can do what the API can', () => {
  const missing = [...API_SETTINGS.difference(new Set([...readRecord().values()].flat()))];
  const exceptions = Object.keys({ ...SETTINGS_WITHOUT_INPUT, ...SETTINGS_NOT_WALKED });
  const isCovered = (setting: string, exception: string): boolean =>
    setting === exception || /^[.[]/.test(setting.replace(exception, ''));

  it('for every field, unless exceptions.ts gives the reason', () => {
    const unexplained = missing.filter((setting) => !exceptions.some((exception) => isCovered(setting, exception)));
    expect(unexplained, 'Add the inputs, and run the walk with UPDATE_GOLDEN=1').toEqual([]);
  });

  it('and each exception is still needed', () => {
    expect(exceptions.filter((exception) => !missing.some((setting) => isCovered(setting, exception)))).toEqual([]);
  });

  it('with forms that the walk opens', () => {
    const forms = [
      ...EDIT_FORMS.map(({ title }) => `edit ${title}`),
      ...CREATION_FORMS.map(({ title }) => `create ${title}`),
    ];
    expect([...readRecord().keys()].filter((form) => !forms.includes(form))).toEqual([]);
  });
});

describe('the walk through the forms', () => {
  it('edits every kind and every other subject of a PATCH route', () => {
    expect(SUBJECTS.map(({ name }) => name).filter((name) => !EDIT_FORMS.map(subjectOf).includes(name))).toEqual([]);
  });

  it('creates an object of every kind that has a list', () => {
    // The form that creates the firewall also turns it on, which only real agents can confirm.
    const kinds = KINDS.filter(({ type, path }) => path !== null && type !== 'firewall').map(({ type }) => type);
    expect(kinds.filter((type) => !CREATION_FORMS.map(subjectOf).includes(type))).toEqual([]);
  });

  it('opens every settings page of the router, and no page that the router lacks', () => {
    const routes = [...SOURCES.get('app/router.tsx')!.matchAll(/page\(\s*'([^']+)'/g)].map(([, path]) => path!);
    const pages = [...EDIT_FORMS, ...CREATION_FORMS].map(({ page }) => page);
    const isAt = (route: string, page: string): boolean =>
      new RegExp(`^${route.replaceAll(/\$\w+/g, '[^/]+')}$`).test(page);
    expect(routes.filter((route) => route.startsWith('/settings/') && !pages.includes(route))).toEqual([]);
    expect(pages.filter((page) => !routes.some((route) => isAt(route, page)))).toEqual([]);
  });

  it('uses every file that changes settings', () => {
    const files = listFiles(/api\.(PATCH|PUT)\(|<(KindForm|EditDialog|SpecDialog)\b|= useChangeDirectorSettings\(/);
    expect(files, 'See form-files.ts').toEqual(Object.keys({ ...WALKED_FILES, ...UNWALKED_FILES }).toSorted());
    expect(Object.values(WALKED_FILES).filter((title) => !EDIT_FORMS.some((form) => form.title === title))).toEqual([]);
  });
});

describe('a repeated request acts once', () => {
  it('because every button sends it through the same client', () => {
    expect(listFiles(/\bfetch\(|XMLHttpRequest|sendBeacon|createClient|<form [^>]*action=/)).toEqual(
      Object.keys(FILES_WITH_OWN_REQUESTS),
    );
  });

  it('because it has the same generated password', () => {
    expect(listFiles(/^(?!.*(useState|function oneTimePassword)).*oneTimePassword\(\)/m)).toEqual([]);
  });
});
