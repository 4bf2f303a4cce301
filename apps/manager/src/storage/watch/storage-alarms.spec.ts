import { describe, expect, it } from 'vitest';
import type { MountState, StoreState } from '../stores/store.dto.js';
import {
  backupMissing,
  backupOneSided,
  siteFull,
  siteOutOfFiles,
  sitesUnserved,
  storeFull,
  storeTrouble,
} from './storage-alarms.js';

const STORE = { id: 'S', name: 'main' };
const condition = (state: StoreState, ...mounts: MountState[]) => ({
  state,
  reason: 'The disk has errors.',
  observed: null,
  room: null,
  mounts: mounts.map((mount, index) => ({
    nodeId: `${index}`,
    name: `node-${index + 1}`,
    state: mount,
    reason: 'No answer for 9 s.',
    since: null,
  })),
});

describe(storeTrouble.name, () => {
  it.each([
    ['ready', ['mounted', 'mounted'], null],
    ['preparing', ['waiting'], null],
    ['unknown', ['unknown'], null],
    ['failed', ['hung'], 'error: The store main has failed: The disk has errors.'],
    ['ready', ['mounted', 'hung'], 'warning: node-2 cannot use the store main: No answer for 9 s.'],
    ['ready', ['hung', 'stale'], 'error: node-1, node-2 cannot use the store main: No answer for 9 s.'],
  ] as const)('%s with %j: %s', (state, mounts, said) => {
    const alarm = storeTrouble(STORE, condition(state, ...mounts));
    expect(alarm === null ? null : `${alarm.severity}: ${alarm.message}`).toBe(said);
  });
});

describe(sitesUnserved.name, () => {
  const site = (state: 'down' | 'degraded') => ({ state, domains: [`${state}.example`], reason: 'No PHP.', nodes: [] });
  it('raises one alarm, with the severity of the worst site', () => {
    expect(sitesUnserved(STORE, [])).toBeNull();
    expect(sitesUnserved(STORE, [site('degraded')])?.severity).toBe('warning');
    expect(sitesUnserved(STORE, [site('degraded'), site('down')])).toMatchObject({
      severity: 'error',
      message: 'The site down.example, one of 2 failing sites on the store main, is down. No PHP.',
    });
  });
});

describe(storeFull.name, () => {
  const soon = { fullInDays: 5, text: 'full in about 5 days' };
  it.each([
    [80, null, false, null],
    [85, null, false, 'warning'],
    [96, null, false, 'error'],
    [83, null, true, 'warning'],
    [81, null, true, null],
    [40, soon, false, 'warning'],
    [40, { ...soon, fullInDays: 30 }, false, null],
  ] as const)('at %s %% with the outlook %j, raised before: %s → %s', (used, forecast, isRaised, severity) => {
    const fullness = { totalBytes: 100, freeBytes: 100 - used, forecast };
    expect(storeFull(STORE, fullness, isRaised)?.severity ?? null).toBe(severity);
  });

  it('warns if a store with free space runs out of inodes', () => {
    const alarm = storeFull(STORE, { totalBytes: 100, freeBytes: 90, forecast: null, usedInodesPercent: 97 }, false);
    expect(alarm).toMatchObject({
      severity: 'error',
      message: 'The store main has 97 % of the files that it can hold.',
    });
  });

  it('says when the store will be full', () => {
    const { message } = storeFull(STORE, { totalBytes: 100, freeBytes: 60, forecast: soon }, false) ?? {};
    expect(message).toBe('The store main is 40 % full, and will be full in about 5 days.');
  });
});

describe(siteFull.name, () => {
  const site = { id: 'W', domains: ['xn--bcher-kva.example'], quotaBytes: 1000 };
  it.each([
    [899, null],
    [900, 'warning'],
    [995, 'error'],
  ])('with %s of 1000 bytes: %s', (used, severity) => {
    expect(siteFull(site, used, false)?.severity ?? null).toBe(severity);
  });

  it('raises no alarm for a site without a quota', () => {
    expect(siteFull({ ...site, quotaBytes: 0 }, 1e12, false)).toBeNull();
  });
});

describe(siteOutOfFiles.name, () => {
  it.each([
    [899, 1000, null],
    [900, 1000, 'warning'],
    [995, 1000, 'error'],
    [1e6, 0, null],
  ])('with %s of %s files: %s', (used, quotaFiles, severity) => {
    expect(siteOutOfFiles({ id: 'W', domains: ['shop.example'], quotaFiles }, used, false)?.severity ?? null).toBe(
      severity,
    );
  });
});

describe(backupOneSided.name, () => {
  const SAID = 'The store main is not backed up while filer-2 serves it.';
  it.each([
    [[true, false], false, SAID],
    [[undefined, false], true, SAID],
    [[undefined, false], false, null],
    [[true, undefined], false, null],
    [[true, true], true, null],
    [[false, false], true, null],
  ])('backups %j, raised %s: %s', (told, isRaised, said) => {
    const storeNodes = told.map((makesBackups, at) => ({ name: `filer-${at + 1}`, makesBackups }));
    expect(backupOneSided(STORE, { storeNodes }, isRaised)?.message ?? null).toBe(said);
  });
});

describe(backupMissing.name, () => {
  const now = new Date('2026-12-21T12:00:00Z');
  const backup = (state: 'waiting' | 'running' | 'done' | 'failed', at: string | null) => ({
    state,
    at,
    detail: 'no space left',
  });
  it.each([
    [undefined, null],
    [backup('waiting', null), null],
    [backup('done', '2026-12-21T02:30:00Z'), null],
    [backup('running', '2026-12-20T02:30:00Z'), null],
    [backup('running', '2026-12-19T23:30:00Z'), 'The store main has missed its nightly backup.'],
    [backup('done', '2026-12-20T02:30:00Z'), 'The store main has missed its nightly backup.'],
    [backup('failed', '2026-12-21T02:30:00Z'), 'The store main was not backed up completely: no space left'],
    [backup('failed', null), 'The store main has never been backed up: no space left'],
    [backup('failed', '2026-12-17T02:30:00Z'), 'The store main has not been backed up for 4 days: no space left'],
    [backup('done', '2026-12-10T02:30:00Z'), 'The store main has not been backed up for 11 days.'],
  ])('%o: %s', (observed, said) => {
    expect(backupMissing(STORE, observed, false, now)?.message ?? null).toBe(said);
  });
});
