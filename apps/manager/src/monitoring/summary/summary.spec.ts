import { expect, it } from 'vitest';
import type { AvailabilityState } from '../../fleet/availability/availability.dto.js';
import type { SiteCause } from '../../sites/core/site-availability.dto.js';
import { groupSiteProblems } from '../health/site-problems.js';
import { countAvailability, writeHeadline } from './headline.js';
import { countBackups, countCertificates, listSitesAtRisk } from './site-figures.js';

const NOW = new Date('2026-06-01T00:00:00Z');
const day = (offset: number): Date => new Date(NOW.getTime() + offset * 86_400_000);
const many = (length: number, state: AvailabilityState, cause: SiteCause | null = null) =>
  Array.from({ length }, () => ({ state, cause, reason: '', spare: 'none' as const, spareReason: '' }));
const lifetime = (from: number, to: number) => ({ notBeforeMs: day(from).getTime(), expiresAtMs: day(to).getTime() });
const backup = (siteId: string, part: 'files' | 'databases', backedUpAt: Date | null) => ({
  siteId,
  part,
  backedUpAt,
  hasFailedVerification: false,
});

it.each([
  ['39 of 40 sites work; 1 waits for its database', [...many(39, 'working'), ...many(1, 'waiting', 'database')], []],
  ['0 of 2 sites work; 2 are down because of their address', many(2, 'down', 'address'), many(1, 'down')],
  ['1 site works; 1 service is down', [...many(1, 'working'), ...many(2, 'off')], many(1, 'down')],
  ['4 of 5 services work; 1 is starting', [], [...many(4, 'working'), ...many(1, 'starting'), ...many(1, 'off')]],
  ['No active sites or services', [], []],
])('writes "%s"', (expected, sites, services) => {
  const siteProblems = groupSiteProblems(
    sites.map((availability) => ({ id: '', domain: 'shop.example', availability })),
  );
  expect(writeHeadline({ sites: countAvailability(sites), siteProblems, resources: [] }, services).headline).toBe(
    expected,
  );
});

it('counts certificates, without calling a fresh one of six days expiring', () => {
  const lifetimes = [lifetime(-1, 5), lifetime(-80, 10), lifetime(-90, -1), null];
  expect(countCertificates(lifetimes, NOW)).toEqual({ total: 4, valid: 2, expiring: 1, expired: 1 });
});

it('counts a site as backed up only with its databases, and a new site not as overdue', () => {
  const sites = [
    { id: 'a', createdAt: day(-9) },
    { id: 'b', createdAt: day(-9) },
    { id: 'new', createdAt: NOW },
  ];
  const times = [
    backup('a', 'files', day(-1)),
    backup('b', 'files', NOW),
    backup('b', 'databases', day(-3)),
    backup('new', 'files', null),
  ];
  expect(countBackups(sites, times, NOW, new Set())).toEqual({
    total: 3,
    recent: 1,
    overdue: 1,
    damaged: 0,
    lastAt: NOW,
  });
});

it('excuses a database without any backup only while it is empty', () => {
  const sites = [{ id: 'a', createdAt: day(-9) }];
  const times = [backup('a', 'files', NOW), backup('a', 'databases', null)];
  expect(countBackups(sites, times, NOW, new Set())).toMatchObject({ recent: 1, overdue: 0 });
  expect(countBackups(sites, times, NOW, new Set(['a']))).toMatchObject({ recent: 0, overdue: 1 });
});

it('does not count a site as backed up if only one of its databases is, or if the size of another is unknown', () => {
  const times = [backup('a', 'files', NOW), backup('a', 'databases', NOW)];
  const countRecent = (sizes: [string, number][]) => {
    const services = new Map([['main', { sizes: new Map(sizes) }]]);
    const atRisk = listSitesAtRisk([{ siteId: 'a', serviceId: 'main', name: 'second' }], services);
    return countBackups([{ id: 'a', createdAt: day(-9) }], times, NOW, atRisk).recent;
  };
  expect([countRecent([['second', 0]]), countRecent([['second', 65_536]]), countRecent([])]).toEqual([1, 0, 0]);
});
