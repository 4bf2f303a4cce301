import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { requireAccepted } from '../../e2e/harness/hosting-provider.js';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { playCluster, type PlayedCluster } from '../harness/played-cluster.js';

let played: PlayedCluster;

const button = (name: string | RegExp) => played.page.getByRole('button', { name, exact: true });
const dialog = () => played.page.getByRole('dialog');

async function readService(name: string): Promise<Schemas['VirtualServiceView']> {
  const { items } = (await played.admin.get('/virtual-services')).body as { items: Schemas['VirtualServiceView'][] };
  return items.find((service) => service.name === name)!;
}

async function openScheduling(name: string): Promise<void> {
  await played.page.goto(`/panel/services/${(await readService(name)).id}`);
  await button('Edit').click();
  await dialog().getByRole('tab', { name: 'Scheduler' }).click();
}

async function save(): Promise<void> {
  await dialog().getByRole('button', { name: 'Save', exact: true }).click();
  await dialog().waitFor({ state: 'hidden' });
}

async function addService(name: string, port: string, policy?: string): Promise<void> {
  const { page } = played;
  await page.goto('/panel/services/new');
  await page.getByRole('radio', { name: 'HTTP', exact: true }).check();
  await page.getByRole('textbox', { name: /^Name/ }).fill(name);
  await page.getByRole('spinbutton', { name: /^Port/ }).fill(port);
  await page.getByRole('combobox', { name: 'Virtual IP' }).selectOption('192.0.2.80');
  if (policy !== undefined) await page.getByRole('combobox', { name: 'Policy' }).selectOption(policy);
}

async function create(name: string): Promise<void> {
  await played.page.getByText(new RegExp(`^${name} at `)).waitFor();
  await button('Create').click();
  await played.page.getByRole('heading', { name, exact: true, level: 1 }).waitFor();
}

beforeAll(async () => {
  played = await playCluster({ shop: '192.0.2.80' });
  const policies = {
    sticky: { scheduler: 'rr', persistence: { timeoutSeconds: 1800 } },
    checked: { scheduler: 'lc', health: { checks: [{ kind: 'http', target: '/up' }] } },
  };
  for (const [name, spec] of Object.entries(policies))
    await requireAccepted(played.admin.post('/policies', { name, spec }));
});
afterAll(() => played.stop());
beforeEach(() => tellPageOnFailure(played.page));

it('names the running services that a new default policy changes', async () => {
  const { page } = played;
  await page.goto('/panel/services');
  await page.getByRole('link', { name: 'Policies' }).click();
  await button('Actions: sticky').click();
  await page.getByRole('menuitem', { name: 'Make default' }).click();
  await dialog().getByText('This changes the running service shop.').waitFor();
  await expectFit(page, 'default-policy');
  await dialog().getByRole('button', { name: 'Make default' }).click();
  await expect.poll(async () => (await readService('shop')).spec.scheduler).toBe('rr');
});

it('lets a new service follow the default policy, also when that changes', async () => {
  await addService('blog', '8080');
  await button(/^Scheduler and persistence: rr, 30 min.* \(from the policy “sticky”\)/).click();
  await expectFit(played.page, 'wizard-policy');
  await create('blog');
  const inherited = { policy: null, scheduler: 'rr', persistence: { timeoutSeconds: 1800 } };
  expect((await readService('blog')).spec).toMatchObject(inherited);
  await requireAccepted(played.admin.put('/policies/default', { policy: 'default' }));
  expect((await readService('blog')).spec).toMatchObject({ scheduler: 'wlc', persistence: null });
});

it("gives a new service the chosen policy, with that policy's checks", async () => {
  await addService('wiki', '8081', 'checked');
  await button(/^Health check: from the policy “checked”/).waitFor();
  await create('wiki');
  const spec = { policy: 'checked', scheduler: 'lc', overrides: [], health: { checks: [{ target: '/up' }] } };
  expect((await readService('wiki')).spec).toMatchObject(spec);
});

it('changes the policy of a service without losing its own settings, and returns them to the policy', async () => {
  const persistence = { timeoutSeconds: 60, prefixLength: 24 };
  const { id } = await readService('shop');
  await requireAccepted(played.admin.patch(`/virtual-services/${id}`, { spec: { persistence } }));
  await openScheduling('shop');
  await dialog().getByRole('combobox', { name: 'Policy' }).selectOption('checked');
  await dialog().getByText('The policy “checked” decides the scheduler').waitFor();
  await dialog().getByLabel('30 minutes').check();
  await expectFit(played.page, 'service-policy');
  await save();
  expect((await readService('shop')).spec).toMatchObject({
    policy: 'checked',
    scheduler: 'lc',
    overrides: ['persistence'],
    persistence: { timeoutSeconds: 1800, prefixLength: 24 },
  });

  await openScheduling('shop');
  await button('Inherit the persistence').click();
  await save();
  expect((await readService('shop')).spec).toMatchObject({ policy: 'checked', overrides: [], persistence: null });
});

it('says in words what an undo will change', async () => {
  const { page } = played;
  await page.goto('/panel/revisions');
  await button(/^Actions for revision/)
    .first()
    .click();
  await page.getByRole('menuitem', { name: 'Undo' }).click();
  await dialog()
    .getByText(/^Changes the virtual service shop: .*persistence timeout seconds from none to 1800/)
    .waitFor();
  await expectFit(page, 'undo-effects');
  await dialog().getByRole('button', { name: 'Undo' }).click();
  await expect.poll(async () => (await readService('shop')).spec.overrides).toEqual(['persistence']);
});
