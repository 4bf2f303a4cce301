import { readFile } from 'node:fs/promises';
import type { Browser, Page } from 'playwright-core';
import { makeCertificatePair } from '../../../e2e/harness/certificate-pair.js';
import { requireAccepted } from '../../../e2e/harness/hosting-provider.js';
import { type Json, parseDocuments, type SampleCluster } from '../../../e2e/rules/support/sample-cluster.js';
import { settle } from '../../../e2e/rules/support/snapshot.js';
import { locateSample } from '../../../e2e/rules/support/subjects.js';
import { openBrowser, originOf } from '../../../shared/clients/browser.js';
import { openAdminPage } from '../../harness/admin-page.js';
import { PAGE_SCRIPT } from './page-script.js';

export interface FormPage {
  readonly sample: SampleCluster;
  readonly page: Page;
}

export interface FormCluster extends FormPage {
  readonly stop: () => Promise<void>;
}

const SECRET = 'a secret for this test';
const PAIR = makeCertificatePair(30, ['unusual.example', '*.unusual.example']);

/** What documents for `apply` cannot hold, by route and sample. */
const UNUSUAL_SETTINGS: readonly (readonly [route: string, sample: string | undefined, spec: Json])[] = [
  ['/sites/{id}', 'unusual', { certificate: { ...PAIR, redirect: false } }],
  [
    '/sms/settings',
    undefined,
    { certificate: PAIR, mail: { host: 'smtp.example', port: 26, from: 'sms@blog.example' } },
  ],
  [
    '/alarms/notification',
    undefined,
    {
      enabled: false,
      emails: ['admin@hosting.example'],
      mail: { host: 'smtp.example', from: 'alarms@hosting.example', userName: 'alarms', password: SECRET },
      provider: { url: 'https://sms.example/send', body: '{to} {text}', headers: ['X-Key: {secret}'], secret: SECRET },
      snmp: { receivers: ['198.51.100.9'], community: SECRET, inform: true },
      escalation: { afterMinutes: 10, emails: [], phones: ['+447700900300'] },
    },
  ],
];

export async function addUnusualObjects(sample: SampleCluster): Promise<void> {
  const { admin } = sample.cluster;
  const documents = parseDocuments(await readFile(new URL('unusual-objects.yaml', import.meta.url), 'utf8'));
  const { status, err } = await sample.apply(documents, '--yes');
  if (status !== 0) throw new Error(`The unusual objects were refused: ${err}`);
  for (const [route, name, spec] of UNUSUAL_SETTINGS)
    await requireAccepted(admin.patch(await locateSample(admin, route, name), { spec }));
  const cluster = { topology: 'one-nic', quorumIp: '198.51.100.1', minHealthyNodes: 2 };
  await requireAccepted(admin.put('/cluster', { name: 'main', spec: cluster }));
  await settle(sample);
}

/** Logs in to the cluster's panel as the admin. */
export async function openFormPage(browser: Browser, sample: SampleCluster): Promise<Page> {
  const page = await openAdminPage(browser, originOf(sample.cluster.manager.server));
  await page.addInitScript(PAGE_SCRIPT);
  await page.reload();
  await page.getByRole('heading', { name: 'Dashboard' }).waitFor();
  return page;
}

export async function openPanel(sample: SampleCluster): Promise<FormCluster> {
  const browser = await openBrowser();
  const page = await openFormPage(browser, sample);
  const stop = async (): Promise<void> => {
    await browser.close();
    await sample.stop();
  };
  return { sample, page, stop };
}
