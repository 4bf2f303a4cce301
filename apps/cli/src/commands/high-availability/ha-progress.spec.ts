import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { readCliConfig, writeCliConfig } from '#libs/config';
import { createCa, issueServerCertificate, managerServerName } from '#libs/pki';
import { Session } from '../../session.js';
import { reportHaRun } from './ha-progress.js';

const CLUSTER_ID = '01J9Z3N8Q4W7Y2T5R6V0X1B3C5';
const MOVE = { from: '127.0.0.3', to: '127.0.0.2', isDone: false };
const RUN: Schemas['HaRunView'] = {
  id: CLUSTER_ID,
  title: 'Pair',
  state: 'running',
  steps: [],
  notes: [],
  obstacles: [],
  warnings: [],
  failure: null,
  managerMove: MOVE,
  createdAt: '',
  finishedAt: null,
};

it('follows the manager to its new address, and saves that address', async () => {
  const [now, directory] = [new Date(), mkdtempSync(join(tmpdir(), 'ha-progress-'))];
  const ca = await createCa({ clusterId: CLUSTER_ID, now, years: 1 });
  const issued = await issueServerCertificate({ ...ca, now, days: 1, dnsNames: [managerServerName(CLUSTER_ID)] });
  const run = { ...RUN, state: 'succeeded', managerMove: { ...MOVE, isDone: true } };
  const manager = createServer({ cert: issued.certificatePem, key: issued.keyPem }, (_request, response) =>
    response.end(JSON.stringify({ run })),
  );
  onTestFinished(() => {
    manager.close();
    rmSync(directory, { recursive: true });
  });
  await once(manager.listen(0, MOVE.to), 'listening');
  const { port } = manager.address() as AddressInfo;
  const [file, caFile] = [join(directory, 'cli.yaml'), join(directory, 'ca.pem')];
  writeFileSync(caFile, ca.caPem);
  writeCliConfig(file, { url: `https://${MOVE.from}:${port}`, token: 'secret', caFile });

  const [environment, ignore] = [{ DIRECTORATE_CLI_CONFIG: file }, (): void => undefined];
  const session = new Session({ output: 'table' }, environment, { out: ignore, err: ignore }, () => Promise.resolve());
  await reportHaRun(session, RUN, { wait: '50' });
  expect(readCliConfig(environment)).toEqual({ file, url: `https://${MOVE.to}:${port}`, token: 'secret', caFile });
});
