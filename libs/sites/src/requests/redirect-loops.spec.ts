import { describe, expect, it } from 'vitest';
import type { ServedRedirect } from '#libs/contracts';
import { findRedirectLoop } from './redirect-loops.js';

/** Reads "PATH TARGET". A path that ends in `/*` is a prefix. */
function toRedirect(text: string): ServedRedirect {
  const [path = '', target = ''] = text.split(' ');
  const isPrefix = path.endsWith('/*');
  return { path: path.replace(/\/\*$/, ''), target, isPrefix, status: 301, keepsPath: true, keepsQuery: true };
}

function findLoop(texts: readonly string[]): ReturnType<typeof findRedirectLoop> {
  const own = texts.map(toRedirect);
  return findRedirectLoop(own, (host) => Promise.resolve(host === 'own.example' ? own : []));
}

describe('redirects', () => {
  it.each([
    [['/a /A/']],
    [['/a /a?b']],
    [['/ü /%C3%BC']],
    [['/a /b', '/b https://own.example/a']],
    [['/a/* /a/b']],
    [['/a/* /b', '/b/x /a/x']],
    [['/a/* /b', '/b/* /a', '/a /end']],
  ])('%j form a loop', async (texts) => {
    expect(await findLoop(texts)).not.toBeNull();
  });

  it.each([
    [['/a /b', '/b /c']],
    [['/a /a/b']],
    [['/a/* /ab']],
    [['/a/b/* /a']],
    [['/* https://other.example/']],
    [['/a https://own.example:8443/a']],
  ])('%j end', async (texts) => {
    expect(await findLoop(texts)).toBeNull();
  });
});
