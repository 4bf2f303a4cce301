import { NO_FALLBACK, type RequestSettings } from '#libs/contracts';

/** A missing script, style or image gets 404 from a single-page application, because a browser could not use its page. */
export const ASSET_FILE = String.raw`\.(?:m?js|css|map|wasm|png|jpe?g|gif|svg|webp|avif|ico|woff2?|ttf|otf)\z`;

/** Lists the files that answer for a directory. Where PHP is off, `index.php` must not hide a page that can be shown. */
export const listIndexFiles = (settings: RequestSettings | undefined, hasPhp: boolean): string[] =>
  settings?.indexOrder === 'php-first' && hasPhp
    ? ['index.php', 'index.html', 'index.htm']
    : ['index.html', 'index.htm', 'index.php'];

/** Returns the page of a single-page application. */
export const fallbackPageOf = (settings: RequestSettings | undefined): string | undefined =>
  settings?.fallbackPage === NO_FALLBACK ? undefined : settings?.fallbackPage;
