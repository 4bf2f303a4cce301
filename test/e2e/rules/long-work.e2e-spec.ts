import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { type CommandOutcome, COMMAND_TYPES, type CommandType } from '#libs/contracts';
import type { ApiClient } from '../harness/api-client.js';
import { API_DOCUMENT_FILE } from './support/api-fields.js';
import { BUSY_ROUTES, OTHER_COMMANDS, REQUESTS, type WorkRequest } from './support/long-requests.js';
import { readEnd, readOperation, start } from './support/operation-states.js';
import type { PlayedAgent } from './support/played-agent.js';
import { answerQuestion, type Customer, SharedHosting } from './support/shared-hosting.js';

const LONG_TYPES = new Set(REQUESTS.flatMap(({ types }) => types));
const INTERRUPTED = {
  outcome: 'interrupted',
  error: { code: 'interrupted', message: 'The agent was stopped during this command, so its effect is unknown.' },
} as const;

let hosting: SharedHosting;
let admin: ApiClient;
let node: PlayedAgent;
let customers: [Customer, Customer, Customer];

const send = ({ post }: WorkRequest, customer: Customer, client = admin) => start(client.post(...post(customer)));
const findRequest = (title: string): WorkRequest => REQUESTS.find((one) => one.title === title)!;
const listOpen = () => [...node.open.values()];
const holdLongWork: PlayedAgent['respond'] = (envelope) =>
  LONG_TYPES.has(envelope.type) ? null : answerQuestion(envelope);

async function answerAll(outcomeOf: (type: CommandType) => Partial<CommandOutcome> = () => ({})): Promise<void> {
  for (const { commandId, type } of listOpen()) await node.answer(commandId, outcomeOf(type));
}

/** Starts the work for as many customers as a node serves at once, and then for one more. Returns the last operation. */
async function fillNode(request: WorkRequest, client = admin): Promise<string> {
  const { types, atOnce = 1 } = request;
  for (const customer of customers.slice(1, 1 + atOnce)) await send(request, customer);
  await expect.poll(() => node.open.size).toBe(atOnce * types.length);
  const id = await send(request, customers[0], client);
  await expect.poll(async () => JSON.stringify((await readOperation(client, id)).log)).toContain('Waiting for');
  expect(node.open.size, 'the commands that the node has got').toBe(atOnce * types.length);
  return id;
}

beforeAll(async () => {
  hosting = await SharedHosting.start(1);
  ({ admin } = hosting.cluster);
  node = hosting.agents[0]!;
  customers = [await hosting.addCustomer('shop'), await hosting.addCustomer('blog'), await hosting.addCustomer('wiki')];
  node.respond = holdLongWork;
}, 300_000);
afterEach(async () => {
  node.respond = answerQuestion;
  await node.resume();
  await expect
    .poll(() => hosting.cluster.database.rows(`SELECT title FROM operation WHERE state = 'running'`))
    .toEqual([]);
  node.respond = holdLongWork;
});
afterAll(() => hosting.stop());

it('knows of each command whether it is long work for a site', () => {
  expect([...LONG_TYPES, ...OTHER_COMMANDS].toSorted()).toEqual(COMMAND_TYPES.toSorted());
});

it('refuses a request because a node is busy only on the listed routes', () => {
  type Answer = { $ref?: string };
  const { paths, components } = JSON.parse(readFileSync(API_DOCUMENT_FILE, 'utf8')) as {
    paths: Record<string, Record<string, { responses?: Record<string, Answer> }>>;
    components: { responses: Record<string, Answer> };
  };
  const isBusy = (answer: Answer = {}): boolean =>
    JSON.stringify(components.responses[answer.$ref?.split('/').at(-1) ?? ''] ?? answer).includes('`node-busy`');
  const routes = Object.entries(paths).flatMap(([path, methods]) =>
    Object.values(methods).some(({ responses }) => isBusy(responses?.['409'])) ? path.replace('/api/v1', '') : [],
  );
  expect(routes.toSorted()).toEqual(Object.keys(BUSY_ROUTES).toSorted());
});

describe("another customer's work only delays", () => {
  it.each(REQUESTS)('$title', async (request) => {
    const id = await fillNode(request);
    await answerAll();
    await expect
      .poll(() =>
        listOpen()
          .map(({ type }) => type)
          .toSorted(),
      )
      .toEqual(request.types.toSorted());
    await answerAll();
    expect(await readEnd(admin, id)).toMatchObject({ state: 'succeeded' });
  });
});

describe('work that waits for its turn', () => {
  it.each(REQUESTS)('can be cancelled: $title', async (request) => {
    const id = await fillNode(request);
    expect(await hosting.cli(admin.token!, 'operations', 'cancel', id)).toMatchObject({ status: 0 });
    expect((await readEnd(admin, id)).error).toMatchObject({ code: 'cancelled' });
    const sql = `SELECT DISTINCT state, attempts FROM command WHERE operation_id = $1 AND type <> 'machine-state.apply'`;
    expect(await hosting.cluster.database.rows(sql, [id])).toEqual([{ state: 'cancelled', attempts: 0 }]);
  });

  it('is shown to its customer, who can cancel it but no work of others', async () => {
    const [{ owner, path }, other] = customers;
    const id = await fillNode(findRequest('a backup'), owner);
    const readNewest = async (client: ApiClient, site: string) =>
      ((await client.get(`${site}/activity`)).body as { items: Schemas['SiteActivityView'][] }).items[0]!;
    expect(await readNewest(owner, path)).toMatchObject({ id, isQueued: true });
    expect(JSON.stringify(await readOperation(owner, id))).not.toMatch(/web-1|blog/);
    const running = await readNewest(admin, other.path);
    const cancel = async (client: ApiClient, site: string, operationId: string) =>
      (await client.post(`${site}/activity/${operationId}/cancel`, {})).status;
    expect(await cancel(other.owner, path, id)).toBe(403);
    expect(await cancel(other.owner, other.path, id)).toBe(404);
    expect(await cancel(admin, other.path, running.id), 'it has begun').toBe(409);
    expect(await cancel(owner, path, id)).toBe(200);
    expect((await readOperation(owner, id)).error?.message).toBe('Cancelled by shop before it began.');
  });

  it('gets the time that it has waited added to its deadline, and is given up after twelve hours', async () => {
    const age = (id: string, hours: number) =>
      hosting.cluster.database.rows(
        `UPDATE command SET created_at = created_at - make_interval(hours => $2) WHERE operation_id = $1`,
        [id, hours],
      );
    const request = findRequest("a customer's dump");
    const id = await fillNode(request);
    const late = await send(request, customers[2]);
    await age(id, 2);
    await age(late, 13);
    expect((await readEnd(admin, late)).error?.message).toContain('did not get its turn');
    await answerAll();
    await expect.poll(() => node.open.size).toBe(1);
    expect(Date.parse((listOpen()[0]!.payload as { until: string }).until)).toBeGreaterThan(Date.now() + 2 * 3_600_000);
  });
});

describe('if its node does not know how far it came, the error says what to do about', () => {
  it.each(REQUESTS)('$title', async (request) => {
    const client = request.isForOwners === true ? customers[2].owner : admin;
    const id = await send(request, customers[2], client);
    await expect.poll(() => node.open.size).toBe(request.types.length);
    await answerAll(() => INTERRUPTED);
    const { state, error } = await readEnd(client, id);
    expect(state).toBe('failed');
    expect(`${error?.message} ${error?.hint}`).toMatch(/^(?!.*(unknown|Check the node)).* again\b/);
  });
});

describe("the guard of a customer's import decides, if the app server was restarted and", () => {
  it.each([
    ['the dump was accepted', true, { state: 'succeeded' }],
    ['the import was undone', false, { error: { message: expect.stringContaining('previous contents') as string } }],
  ])('%s', async (_title, isImported, expected) => {
    const { owner } = customers[0];
    const id = await send(findRequest("a customer's import"), customers[0], owner);
    await expect.poll(() => node.open.size).toBe(2);
    await answerAll((type) => (type === 'database.guard-import' ? { result: { isImported } } : INTERRUPTED));
    expect(await readEnd(owner, id)).toMatchObject(expected);
  });
});
