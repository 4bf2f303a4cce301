import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { SampleCluster } from './support/sample-cluster.js';

let sample: SampleCluster;

beforeAll(async () => {
  sample = await SampleCluster.start();
});
afterAll(() => sample.stop());

it.each([
  [
    'a site by its domain',
    "{ kind: cron-job, site: blog.example, name: job, spec: { schedule: '@daily', command: 'true' } }",
  ],
  ['a zone in capitals', '{ kind: dns-zone, site: closed, name: Closed.Example, spec: {} }'],
  [
    'a domain with an umlaut',
    '{ kind: site, name: books, spec: { domains: [Bücher.Example], virtualIp: 198.51.100.81 } }',
  ],
  ['a long IPv6 address', "{ kind: address, spec: { address: '2001:DB8:0:0::0099' } }"],
  ['phone numbers with spaces', "{ kind: sms-group, name: night, spec: { members: [{ number: '+44 7700 900300' }] } }"],
  [
    'a list in another order',
    "{ kind: sms-block-list, name: more, tags: [b, a], spec: { entries: ['447700900302', '07700 900301'] } }",
  ],
])('a document with %s matches the object that it has created', async (title, text) => {
  const set = ['--set', title.replaceAll(' ', '-'), '--prune'];
  const created = await sample.applyText(text, '--yes', ...set);
  expect(created.status, created.err).toBe(0);
  const again = await sample.applyText(text, '--dry-run', '--exit-code', ...set);
  expect(again.status, again.out + again.err).toBe(0);
});

it('a mail address in capitals is refused with its right spelling', async () => {
  const text = '{ kind: mail-forwarder, site: blog, name: Team@Blog.Example, spec: { destinations: [a@b.example] } }';
  expect((await sample.applyText(text, '--yes')).err).toContain('/name must be written as team@blog.example');
});

describe('a text that YAML reads as a number', () => {
  it.each([
    ['/spec/members/0/number', '{ kind: sms-group, name: day, spec: { members: [{ number: 07700900400 }] } }'],
    ['/spec/entries', '{ kind: sms-block-list, name: most, spec: { entries: [+447700900400] } }'],
    ['/spec/externalId', '{ kind: account, name: acme, spec: { externalId: 0815 } }'],
    ['/spec/phpSettings/version', '{ kind: site, name: blog, spec: { phpSettings: { version: 8.10 } } }'],
    ['/spec/password', '{ kind: sms-account, name: digits, spec: { password: 012345 } }'],
    ['/tags', '{ kind: plan, name: tagged, tags: [2027], spec: {} }'],
  ])('is refused in %s, and not stored as another text', async (pointer, text) => {
    const { status, err } = await sample.applyText(text, '--yes');
    expect(status).not.toBe(0);
    expect(err).toContain(pointer);
    expect(err).toMatch(/must be (text|a string)/);
  });
});

it('an export means the same to a reader of YAML 1.1, such as Ansible', async () => {
  const tricky = [
    { kind: 'sms-settings', spec: { country: 'NO' } },
    { kind: 'backup-schedule', name: 'nightly', spec: { time: '12:30' } },
  ];
  expect(await sample.apply(tricky, '--yes')).toMatchObject({ status: 0 });
  const { out } = await sample.cli('export');
  const documents = parseAllDocuments(out, { version: '1.1' }).map((document) => document.toJS() as unknown);
  expect(documents).toEqual(await sample.export());
});
