import { describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { listNeeds } from './missing-packages.js';

const SITE: ServedSite = {
  id: 'S',
  user: 'shop',
  uid: 30_000,
  store: 'main',
  domains: [],
  state: 'active',
  php: true,
  tls: null,
};

describe('the packages that a site needs beside nginx', () => {
  it.each([
    [{ php: false, databaseServiceId: 'D' }, undefined, []],
    [{ databaseServiceId: 'D' }, undefined, ['php-fpm', 'php-mysql']],
    [{ databaseServiceId: 'D' }, '8.4', ['php8.4-fpm', 'php8.4-mysql']],
    [{ phpSettings: { version: '8.2' } }, '8.4', ['php8.2-fpm']],
    [{ php: false, usesApache: true }, '8.4', ['apache2-bin', 'media-types']],
  ])('for %j on a node with PHP %s', (site, newestPhp, expected) => {
    const needs = listNeeds({ sites: { served: [{ ...SITE, ...site }] } }, newestPhp);
    expect(Object.values(needs)).toEqual(['nginx-light', ...expected]);
  });
});
