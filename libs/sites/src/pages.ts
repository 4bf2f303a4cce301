const STYLE =
  ':root{color-scheme:light dark}body{font:1.1rem/1.6 system-ui,sans-serif;max-width:34rem;margin:20vh auto 0;padding:0 1.5rem;' +
  'color:#1d2430;background:#fff}h1{font-size:1.5rem}@media(prefers-color-scheme:dark){body{color:#e4e7ec;background:#14181f}}';

/** nginx accepts a text of up to 4096 characters, which must not contain an apostrophe, backslash or dollar sign. */
const page = (title: string, text: string): string =>
  '<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">' +
  `<meta name="robots" content="noindex"><title>${title}</title><style>${STYLE}</style><h1>${title}</h1><p>${text}</p></html>`;

/** The pages that visitors see when a site cannot be served, or has nothing to show. */
export const PAGES = {
  unknown: page('No such site', 'There is no site with this name here. Please check the address.'),
  placeholder: page(
    'Nothing here yet',
    'This site works, but it has no start page. Its owner can upload an index.html or index.php.',
  ),
  suspended: page('This site is suspended', 'It is switched off for now. Its owner can ask the hosting provider why.'),
  sharedWithPanel: page(
    'Log out of the panel first',
    'You are logged in to the hosting panel under this host name. Log out there, and open the panel under its own name.',
  ),
  unavailable: page('Back in a moment', 'This site cannot be shown right now. Please try again in a minute.'),
} as const;
