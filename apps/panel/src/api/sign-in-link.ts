import { api } from './client.js';

const PREFIX = '#sign-in=';
const RESET_PREFIX = '#reset-password=';

/** If the page was opened by a password reset link, returns its secret and removes it from the address. */
export function extractResetSecret(): string | null {
  const { location, history } = globalThis;
  const { hash, pathname } = location;
  if (!hash.startsWith(RESET_PREFIX)) return null;
  history.replaceState(history.state, '', pathname);
  return hash.slice(RESET_PREFIX.length);
}

/** If the page was opened by a sign-in link, logs in with it and removes its secret from the address and the history. */
export async function logInByLink(): Promise<void> {
  const { location, history } = globalThis;
  // A browser does not load the page again if a link differs from the open page only in its fragment.
  globalThis.addEventListener('hashchange', () => {
    if ([PREFIX, RESET_PREFIX].some((prefix) => location.hash.startsWith(prefix))) location.reload();
  });
  if (!location.hash.startsWith(PREFIX)) return;
  const body = { secret: location.hash.slice(PREFIX.length), cookie: true };
  const answer = await api.POST('/api/v1/sessions/link', { body }).catch(() => null);
  history.replaceState(history.state, '', `${location.pathname}${answer?.response.ok === true ? '' : '?refused=link'}`);
}
