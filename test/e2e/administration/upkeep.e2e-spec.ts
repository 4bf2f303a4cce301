import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { RunningProcess } from '../../../apps/manager/src/administration/process/running-process.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import type { TestManager } from '../harness/manager.js';

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ manager, admin } = cluster);
});
afterAll(() => cluster.stop());

const audited = async (): Promise<string[]> =>
  ((await admin.get('/audit')).body as { items: { action: string }[] }).items.map(({ action }) => action);

describe('a diagnosis through the API', () => {
  it('contains what the manager can read, lists what it cannot, states its size, and has no secrets', async () => {
    const answer = await admin.post('/manager/diagnosis', {});
    expect(answer.headers).toMatchObject({
      'content-length': String(Buffer.byteLength(answer.text)),
      'content-disposition': expect.stringMatching(/^attachment; filename="directorate-.*\.txt"$/) as string,
    });
    for (const part of ['Doctor', 'Settings', 'Addresses', 'Machines', 'Operations', 'Log of the manager']) {
      expect(answer.text).toContain(`== ${part} ==`);
    }
    expect(answer.text).toContain('The manager runs no programs and cannot read the journal');
    expect(answer.text).not.toContain(await readFile(join(manager.config.stateDir, 'secrets.key'), 'utf8'));
    expect(answer.text).not.toContain(admin.token);
    expect(await audited()).toContain('manager.diagnose');
  });
});

describe('the checks through the API', () => {
  it('report each problem, its effect and how to fix it', async () => {
    const answer = await admin.post('/manager/checks', {});
    const { findings } = answer.body as {
      findings: { what: string; state: string; effect: string | null; mend: string | null }[];
    };
    expect(findings.map(({ what }) => what)).toEqual(
      expect.arrayContaining(['Disk', 'Keys', 'Certificates', 'Cluster']),
    );
    for (const { state, effect, mend } of findings)
      expect([effect === null, mend === null]).toEqual([state === 'good', state === 'good']);
  });
});

describe('a restart through the API', () => {
  it('is refused when nothing would start the manager again', async () => {
    expect(problemOf(await admin.post('/manager/restart', {}))).toMatchObject({
      status: 409,
      hint: expect.stringContaining('systemctl restart directorate-manager') as string,
    });
  });

  it('responds first, then exits', async () => {
    const order: string[] = [];
    const end = (): void => void order.push('end');
    manager.app.get(RunningProcess, { strict: false }).attach({ recentLines: () => [], end });
    expect((await admin.get('/manager')).body).toMatchObject({ status: { restart: { isOffered: true } } });
    const answer = await admin.post('/manager/restart', {});
    order.push(`answer ${answer.status}`);
    await eventually('the end', 3000, () => Promise.resolve(order.includes('end')));
    expect(order).toContain('answer 202');
    expect(order.filter((one) => one === 'end')).toHaveLength(1);
    expect(await audited()).toContain('manager.restart');
  });
});
