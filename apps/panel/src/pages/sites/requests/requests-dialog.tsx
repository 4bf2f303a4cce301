import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { changedOf } from '../../../changes/differences.js';
import { texts } from '../../../texts/index.js';
import { Choice } from '../../../ui/dialogs/choices.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { SpecDialog } from '../php/php-dialogs.js';

type Site = Schemas['SiteView'];
type Fallback = keyof typeof t.fallbacks;

const t = texts.siteRequests;
export const PAGE_NAMES = Object.keys(t.pages) as (keyof typeof t.pages)[];

export const fallbackOf = (page: string | null | undefined): Fallback =>
  typeof page !== 'string' ? 'default' : page === 'none' ? 'none' : 'page';

export const describeFallback = (fallback: Fallback, { spec }: Site): string =>
  fallback === 'default' && spec.usesApache ? t.apacheFallback : t.fallbacks[fallback];

/** Changes the canonical host, the index order, the fallback and the error pages of a site. */
export function RequestsDialog({ site, onClose }: { site: Site; onClose: () => void }): ReactElement {
  const [present] = useState(site.spec.requestSettings);
  const [draft, setDraft] = useState(present);
  const [fallback, setFallback] = useState(fallbackOf(present.fallbackPage));
  const [page, setPage] = useState(fallback === 'page' ? (present.fallbackPage ?? '') : '/index.html');
  const fallbackPage = { default: null, none: 'none', page: page.trim() }[fallback];
  const hosts = site.spec.domains.flatMap((domain) => (domain.startsWith('*.') ? [] : [domain, `www.${domain}`]));
  const spec = { requestSettings: changedOf(present, { ...draft, fallbackPage }) };
  return (
    <SpecDialog site={site} title={t.changeTitle(site.title)} spec={spec} isFit onClose={onClose}>
      <Choice
        label={t.canonicalHost}
        help={t.canonicalHostHelp}
        pointer="/spec/requestSettings/canonicalHost"
        value={draft.canonicalHost ?? ''}
        onChange={(host) => setDraft({ ...draft, canonicalHost: host || null })}
        options={['', ...hosts].map((host) => [host, host || t.noCanonicalHost] as const)}
      />
      <Choice
        label={t.indexOrder}
        value={draft.indexOrder ?? 'html-first'}
        onChange={(indexOrder) => setDraft({ ...draft, indexOrder })}
        options={(['php-first', 'html-first'] as const).map((order) => [order, t.indexOrders[order]] as const)}
      />
      <Choice
        label={t.fallback}
        value={fallback}
        onChange={setFallback}
        options={(['default', 'page', 'none'] as const).map((one) => [one, describeFallback(one, site)] as const)}
      />
      {fallback === 'page' && (
        <TextField
          label={t.fallbackPage}
          pointer="/spec/requestSettings/fallbackPage"
          isRequired
          value={page}
          onChange={setPage}
        />
      )}
      {PAGE_NAMES.map((name) => (
        <TextField
          key={name}
          label={t.pages[name]}
          help={t.pageHelp[name]}
          placeholder={t.pageExamples[name]}
          pointer={`/spec/requestSettings/${name}`}
          value={draft[name] ?? ''}
          onChange={(text) => setDraft({ ...draft, [name]: text.trim() || null })}
        />
      ))}
    </SpecDialog>
  );
}
