import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import type { MachineState, SmsGatewayFile } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { CommandEnvelopes } from '../../../apps/manager/src/fleet/commands/command-envelopes.js';
import type { ApiClient } from '../harness/api-client.js';
import { TestManager } from '../harness/manager.js';
import { GatewayProcess } from '../sms/harness/gateway-process.js';
import { Provider } from '../sms/harness/provider.js';
import { differences, type Exchange, replay } from './exchanges.js';
import { copyRejuvenatedSpool, rejuvenateJournal } from './rejuvenation.js';
import { ENVIRONMENT, programPath, Release, releasesWith, LAST_RELEASE } from './release.js';

/** `sms.json` of a release. */
interface Recorded {
  readonly recordedAt: string;
  readonly waiting: { readonly id: string; readonly providerId: string; readonly to: string };
  readonly messages: readonly object[];
  readonly received: readonly object[];
  readonly exchanges: readonly Exchange[];
}

interface SpooledMessage {
  readonly id: string;
  readonly to: string;
  readonly text: string;
  readonly request: Exchange['request'];
}

/** `spool.json` of a release. `sent` had reached the provider, and its receipt and the reply are in the spool too. */
interface RecordedSpool extends Readonly<Record<'sent' | 'queued' | 'keyed', SpooledMessage>> {
  readonly recordedAt: string;
  readonly reply: { readonly from: string; readonly text: string };
}

const PATIENT = { timeout: 90_000 };
const CASES = [
  ...releasesWith('sms.json').map((name) => ({ name, gatewayOf: 'today' })),
  { name: LAST_RELEASE, gatewayOf: 'that release' },
];

/** Counts the messages, receipts and replies in the files of a spool. Each line sets or deletes one key. */
async function countSpooled(files: readonly string[]): Promise<number> {
  const texts = await Promise.all(
    files.filter((file) => !file.includes('opt-outs')).map((file) => readFile(file, 'utf8')),
  );
  const lines = texts.flatMap((text) => text.split('\n').slice(0, -1));
  const entries = new Map(lines.map((line) => JSON.parse(line) as [string, object | null]));
  return [...entries.values()].filter((value) => value !== null).length;
}

describe.each(CASES)(
  'the SMS of release $name, with today’s manager and the gateway of $gatewayOf',
  ({ name, gatewayOf }) => {
    let release: Release;
    let recorded: Recorded;
    let manager: TestManager;
    let client: ApiClient;
    let provider: Provider;
    let gateway: GatewayProcess | undefined;

    async function pathOfNamed(list: string, wanted: string): Promise<string> {
      const { items } = (await client.get(list)).body as { readonly items: readonly Schemas['NamedPartView'][] };
      return `${list}/${items.find((item) => item.name === wanted)?.id ?? ''}`;
    }

    /** Writes the gateway's file as its agent would, from the newest document that today's manager sends to the node. */
    async function writeGatewayFile(): Promise<string> {
      const stored = await release.withValidCertificate((await release.readJson('gateway.json')) as SmsGatewayFile);
      type Command = Parameters<CommandEnvelopes['buildEnvelope']>[0];
      const [command] = await manager.query<Command>(
        `SELECT id, type, payload, machine_id AS "machineId" FROM command
       WHERE machine_id = '${stored.machineId}' AND type = 'machine-state.apply' ORDER BY id DESC LIMIT 1`,
      );
      const { payload } = await manager.app.get(CommandEnvelopes, { strict: false }).buildEnvelope(command as Command);
      const section = (payload as { readonly state: MachineState }).state.sections?.sms;
      expect(section?.links).toMatchObject([{ transport: { password: 'pw' } }, {}]);
      const file = join(release.stores.dir, 'gateway.json');
      await writeFile(file, JSON.stringify({ ...stored, section, ports: { http: 0, https: 0, smpp: 0, smppTls: 0 } }));
      return file;
    }

    /** The voters do not run here, and SMPP links bind only while the arbiter answers or the cluster has none. */
    async function removeWriterRoles(): Promise<void> {
      for (const list of ['/redundancy-groups', '/mail-forwarders', '/mailboxes', '/mail-domains', '/mail-services']) {
        const { items } = (await client.get(list)).body as { readonly items: readonly Schemas['NamedPartView'][] };
        for (const { id } of items) {
          const removed = await client.delete(`${list}/${id}`);
          expect(removed.status, removed.text).toBeLessThan(300);
        }
      }
    }

    async function startGateway(): Promise<void> {
      const program = gatewayOf === 'today' ? programPath('sms-gateway') : await release.unpack('sms-gateway.mjs');
      gateway = await GatewayProcess.start(await writeGatewayFile(), program);
    }

    async function expectState(id: string, state: string): Promise<void> {
      await expect
        .poll(async () => (await client.get(`/sms/messages/${id}`)).body as unknown, PATIENT)
        .toMatchObject({ state });
    }

    beforeAll(async () => {
      release = await Release.open(name);
      recorded = (await release.readJson('sms.json')) as Recorded;
      await rejuvenateJournal(release.stores.postgres.url, recorded.recordedAt);
      provider = await new Provider().start();
      manager = await TestManager.start(release.stores, {
        ...ENVIRONMENT,
        DIRECTORATE_JOURNAL_PORT: String(await freePort()),
      });
      client = manager.stranger().with(release.facts.token);
    });
    afterAll(async () => {
      await gateway?.end('SIGKILL');
      await provider.stop();
      await manager.stop();
      await release.stores.stop();
    });

    it('keeps every sent and received message', async () => {
      expect((await client.get('/sms/messages')).body).toMatchObject({ items: recorded.messages });
      expect((await client.get('/sms/received')).body).toMatchObject({ items: recorded.received });
      expect((await client.get('/sms/balance')).body).toMatchObject({
        accepted: recorded.messages.length,
        balanced: true,
      });
    });

    it('accepts the receipt of a message that was sent before the upgrade', async () => {
      await removeWriterRoles();
      const transport = { kind: 'smpp', host: '127.0.0.1', port: provider.port };
      const moved = await client.patch(await pathOfNamed('/sms/links', 'provider'), { spec: { transport } });
      expect(moved.status, moved.text).toBeLessThan(300);
      await startGateway();
      await expect.poll(() => provider.binds, PATIENT).toBe(1);

      const { id, providerId, to } = recorded.waiting;
      provider.receipt({ id: providerId, to, text: '' });
      await expectState(id, 'delivered');
      expect(provider.sent, 'messages that were sent again').toEqual([]);
    });

    it('answers HTTP requests as the release did, and knows its opt-outs, block lists and idempotency keys', async () => {
      const answers = await replay(`http://127.0.0.1:${gateway?.ports.http}`, recorded.exchanges);
      const breaks = recorded.exchanges.flatMap((one) =>
        differences(one.answer, answers.get(one.name), `${one.name}: `),
      );
      expect(breaks).toEqual([]);
      const keyed = recorded.exchanges.find(({ request }) => 'idempotency-key' in request.headers);
      expect(answers.get(keyed?.name ?? '')?.body).toMatchObject(keyed?.answer.body as object);
      await expect.poll(() => provider.sent.length, PATIENT).toBeGreaterThan(0);
    });

    it.runIf(releasesWith('spool.json').includes(name))('merges its spool, and sends each message once', async () => {
      const { recordedAt, sent, queued, keyed, reply } = (await release.readJson('spool.json')) as RecordedSpool;
      expect((await client.get(`/sms/messages/${queued.id}`)).status, 'the journal lacks the message').toBe(404);
      // The second round is a gateway that lost power before it had noted the merge on its disk.
      for (const round of [1, 2]) {
        await gateway?.end('SIGTERM');
        const files = await copyRejuvenatedSpool(
          release.pathOf('spool'),
          join(release.stores.dir, 'spool'),
          recordedAt,
        );
        await startGateway();
        await expect.poll(() => countSpooled(files), { ...PATIENT, message: `round ${round}` }).toBe(0);
        await expectState(sent.id, 'delivered');
        for (const { id } of [queued, keyed]) await expectState(id, 'sent');
      }
      const { path, ...request } = keyed.request;
      const repeated = await fetch(`http://127.0.0.1:${gateway?.ports.http}${path}`, request);
      expect(await repeated.json()).toMatchObject({ id: keyed.id });

      const textsTo = ({ to }: SpooledMessage): string[] =>
        provider.sent.flatMap((one) => (one.to === to ? one.text : []));
      expect([sent, queued, keyed].map(textsTo)).toEqual([[], [queued.text], [keyed.text]]);
      const { items } = (await client.get('/sms/received')).body as { readonly items: readonly { text: string }[] };
      expect(items.filter(({ text }) => text === reply.text)).toMatchObject([reply]);
      expect((await client.get('/sms/balance')).body).toMatchObject({ balanced: true });
    });
  },
);

describe(differences.name, () => {
  const before = {
    status: 400,
    headers: ['retry-after'],
    body: { id: 'a', detail: 'One.', errors: [{ pointer: '/to' }] },
  };
  const withBody = (change: object): object => ({ ...before, body: { ...before.body, ...change } });

  it('ignores other ids, other sentences and new fields', () => {
    expect(differences(before, withBody({ id: 'b', detail: 'Another.', more: 1 }))).toEqual([]);
  });

  it.each([
    ['/status', { ...before, status: 422 }],
    ['/headers/0', { ...before, headers: [] }],
    ['/body/id', withBody({ id: 7 })],
    ['/body/errors', withBody({ errors: undefined })],
    ['/body/errors/0/pointer', withBody({ errors: [{ pointer: '/number' }] })],
  ])('finds a change at %s', (pointer, now) => {
    expect(differences(before, now)).toEqual([pointer]);
  });
});
