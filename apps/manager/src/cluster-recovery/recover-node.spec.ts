import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { createApiClient } from '#libs/api-client';
import { formatJoinKey } from '#libs/join-key';
import { recoverNode } from './recover-node.js';

const ID = '01JXYZ0000000000000000NDE1';
const JOIN_KEY = formatJoinKey({
  version: 1,
  nodeId: ID,
  hostname: 'node-1',
  addresses: ['192.0.2.11'],
  port: 7480,
  fingerprint: 'ab'.repeat(32),
  secret: 'A'.repeat(43),
  expiresAt: new Date(Date.now() + 1_800_000).toISOString(),
  clusterId: null,
});

/** Recovers a node that lacks a package, through an API that refuses the installation with this code. */
async function recover(code: string, error: { message: string } | null): Promise<string[]> {
  const status = { membership: 'member', fresh: true, resources: {}, missingPackages: ['knot'] };
  const answers: Record<string, object> = {
    [`/api/v1/nodes/${ID}`]: { id: ID, name: 'node-1', status },
    [`/api/v1/nodes/${ID}/recovery`]: { operation: { id: ID } },
    [`/api/v1/operations/${ID}`]: { state: error ? 'failed' : 'succeeded', steps: [], error, warning: null },
    '/api/v1/health': { state: 'healthy', problems: [] },
  };
  const server = createServer(({ url = '' }, response) => {
    response.writeHead(url in answers ? 200 : 409).end(JSON.stringify(answers[url] ?? { code, detail: code }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const api = createApiClient({ url: `http://127.0.0.1:${port}`, token: null, caPem: null });
  const lines: string[] = [];
  await recoverNode(api, JOIN_KEY, { roles: [] }, (line) => lines.push(line));
  return lines;
}

it('continues if the manager has just installed the missing packages itself', async () => {
  expect((await recover('conflict', null)).at(-1)).toContain('healthy');
});

it('fails if the packages cannot be installed, but names missing data first', async () => {
  await expect(recover('node-unreachable', null)).rejects.toThrow('node-unreachable');
  await expect(recover('node-unreachable', { message: 'A pack is missing.' })).rejects.toThrow('A pack is missing.');
});
