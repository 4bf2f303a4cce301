import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { run } from './run.js';

interface Recorded {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingMessage['headers'];
  readonly body: unknown;
}
type Answer = { readonly status: number; readonly body?: unknown; readonly etag?: string };

describe(run.name, () => {
  let dir: string;
  let socket: string;
  let server: Server;
  let requests: Recorded[];
  let answers: Answer[];

  beforeEach(async () => {
    dir = mkdtempSync(join(tmpdir(), 'dtest-cli-'));
    socket = join(dir, 'http.sock');
    [requests, answers] = [[], []];
    server = createServer((request, response) => {
      let text = '';
      request.on('data', (chunk: Buffer) => (text += chunk.toString()));
      request.on('end', () => {
        const { method = '', url = '', headers } = request;
        requests.push({ method, url, headers, body: text === '' ? null : (JSON.parse(text) as unknown) });
        const { status, body, etag } = answers.shift() ?? { status: 500 };
        const type = status >= 400 ? 'application/problem+json' : 'application/json';
        response.writeHead(status, { 'content-type': type, ...(etag === undefined ? {} : { etag }) });
        response.end(body === undefined ? undefined : JSON.stringify(body));
      });
    });
    await new Promise<void>((done) => server.listen(socket, done));
  });
  afterEach(() => {
    server.close();
    rmSync(dir, { recursive: true });
  });

  const cli = async (...args: string[]): Promise<{ status: number; out: string; err: string }> => {
    let [out, err] = ['', ''];
    const status = await run(args, {
      environment: {
        DIRECTORATE_URL: `unix:${socket}`,
        DIRECTORATE_TOKEN: 't',
        DIRECTORATE_CLI_CONFIG: join(dir, 'cli.yaml'),
      },
      streams: { out: (text) => void (out += text), err: (text) => void (err += text) },
      prompt: {
        isInteractive: false,
        secret: () => Promise.resolve('a long password'),
        confirm: () => Promise.resolve(false),
      },
      sleep: () => Promise.resolve(),
    });
    return { status, out, err };
  };

  const address = {
    id: '0'.repeat(26),
    name: '192.0.2.80',
    revision: 3,
    createdAt: '',
    updatedAt: '',
    tags: [],
    spec: { address: '192.0.2.80', family: 'ipv4', prefixLength: 24, purpose: 'virtual-ip', description: '' },
    status: { state: 'free', virtualServices: [] },
  };
  const page = (...items: unknown[]): Answer => ({ status: 200, body: { items, page: { next: null, prev: null } } });

  it('prints a list as a table', async () => {
    answers = [page(address)];
    const { status, out } = await cli('addresses', 'list');
    expect(status).toBe(0);
    expect(out).toBe(
      'ADDRESS         PURPOSE      STATE   SERVICES   DESCRIPTION\n192.0.2.80/24   virtual-ip   free    -          -\n',
    );
    expect(requests[0]?.headers.authorization).toBe('Bearer t');
  });

  it('prints the numbers of revisions for -o name', async () => {
    answers = [page({ number: 42 }, { number: 41 })];
    expect((await cli('revisions', 'list', '-o', 'name')).out).toBe('42\n41\n');
  });

  it('fetches every page of a list', async () => {
    answers = [{ status: 200, body: { items: [address], page: { next: 'abc', prev: null } } }, page(address)];
    const { out } = await cli('-o', 'json', 'addresses', 'list', '-q', '192');
    expect((JSON.parse(out) as { items: unknown[] }).items).toHaveLength(2);
    expect(requests.map(({ url }) => url)).toEqual([
      '/api/v1/addresses?limit=500&q=192',
      '/api/v1/addresses?limit=500&cursor=abc&q=192',
    ]);
  });

  it('removes an object by name, and sends the ETag that it read', async () => {
    answers = [
      page(address),
      { status: 200, body: address, etag: '"3"' },
      { status: 202, body: { operation: null, object: null, plan: [] } },
    ];
    expect((await cli('addresses', 'remove', '192.0.2.80', '--dry-run')).status).toBe(0);
    expect(requests[2]).toMatchObject({ method: 'DELETE', url: `/api/v1/addresses/${address.id}?dryRun=true` });
    expect(requests[2]?.headers['if-match']).toBe('"3"');
  });

  it('prints a problem with its fields and its hint', async () => {
    answers = [
      {
        status: 400,
        body: {
          detail: 'One field is not valid.',
          code: 'invalid-input',
          hint: 'Use an address of this cluster.',
          errors: [{ pointer: '/spec/address', message: 'is no address' }],
        },
      },
    ];
    const { status, out, err } = await cli('addresses', 'add', 'nonsense');
    expect({ status, out, err }).toEqual({
      status: 1,
      out: '',
      err: 'One field is not valid.\n  <address>: is no address\n→ Use an address of this cluster.\n',
    });
    expect(requests[0]?.body).toEqual({ spec: { address: 'nonsense' } });
    expect(requests[0]?.headers['idempotency-key']).toMatch(/^[0-9a-f-]{36}$/);
  });

  it.each([
    [401, 3],
    [403, 3],
    [404, 4],
    [409, 5],
    [412, 5],
    [422, 1],
    [500, 1],
    [503, 7],
  ])('maps HTTP status %d to exit status %d', async (httpStatus, exitStatus) => {
    answers = [{ status: httpStatus, body: { detail: 'No.' } }];
    expect((await cli('cluster', 'show')).status).toBe(exitStatus);
  });

  it('exits with 4 when there is no object of that name', async () => {
    answers = [page()];
    const { status, err } = await cli('addresses', 'show', '192.0.2.9');
    expect({ status, err }).toEqual({ status: 4, err: 'There is no address 192.0.2.9.\n' });
  });

  it('exits with 7 when the manager is unreachable', async () => {
    const { status, err } = await cli('--url', 'unix:/nonexistent', 'cluster', 'show');
    expect(status).toBe(7);
    expect(err).toMatch(/cannot be reached.*\n→ Is the manager running/);
  });

  it.each([
    ['nonsense'],
    ['addresses', 'add'],
    ['addresses', 'list', '--limit', '0'],
    ['-o', 'xml', 'cluster', 'show'],
  ])('exits with 2 for %s %s', async (...args) => {
    const { status, err } = await cli(...args);
    expect(status).toBe(2);
    expect(err).not.toBe('');
    expect(requests).toEqual([]);
  });

  it('saves the token of a login, and uses it for later commands', async () => {
    const user = { name: 'admin' };
    answers = [{ status: 201, body: { token: 'ds_secret', expiresAt: 'tomorrow', user, mustChangePassword: true } }];
    const { status, out, err } = await cli('login');
    expect(status).toBe(0);
    expect(out).toBe('');
    expect(err).toContain('one-time password');
    expect(err).not.toContain('ds_secret');
    expect(requests[0]?.body).toEqual({ username: 'admin', password: 'a long password' });
    expect(requests[0]?.headers.authorization).toBeUndefined();
  });

  describe('health', () => {
    const health = {
      state: 'degraded',
      reason: 'node-2 is down.',
      parts: [{ name: 'nodes', state: 'degraded', reason: '1 of 3 is down.' }],
      problems: [],
      outages: 0,
      openAlarms: 1,
      unwatched: [{ from: '03:00', to: '03:10' }],
      at: '',
      nodes: { up: 2, degraded: 0, unknown: 0, down: 1 },
      virtualServices: { up: 0, degraded: 0, unknown: 0, down: 0, applying: 0 },
    };
    beforeEach(() => {
      answers = [{ status: 200, body: health }];
    });

    it('prints a summary', async () => {
      const { status, out } = await cli('health');
      expect(status).toBe(0);
      expect(out.split('\n')).toEqual([
        'The cluster is degraded: node-2 is down.',
        '',
        'PART    STATE      REASON',
        'nodes   degraded   1 of 3 is down.',
        '',
        'Nodes: 2 up, 1 down',
        'Virtual services: none',
        'Unacknowledged alarms: 1 (see "directorate alarms list")',
        'No manager monitored the cluster from 03:00 to 03:10.',
        '',
      ]);
    });

    it('prints the unchanged response as JSON, and exits with 1 for --check', async () => {
      const { status, out } = await cli('health', '--check', '-o', 'json');
      expect([status, JSON.parse(out)]).toEqual([1, health]);
    });
  });

  it('prints an alarm with numbered runbook steps, or only its id for -o name', async () => {
    const alarm = {
      id: 'A1',
      code: 'node-state',
      severity: 'error',
      message: 'node-2 is down.',
      subject: { type: 'node', name: 'node-2' },
      acknowledgedBy: null,
      clearedAt: null,
      hint: 'Check the node.',
      runbook: { meaning: 'No reports.', effect: 'Less capacity.', steps: ['Ping it.', 'Restart it.'] },
    };
    answers = [
      { status: 200, body: alarm },
      { status: 200, body: alarm },
    ];
    const { out } = await cli('alarms', 'show', 'A1');
    expect(out).toMatch(/^error: node-2 is down\.\n[^]*acknowledged +no\n/);
    expect(out).toContain('What to do: Check the node.\n  1. Ping it.\n  2. Restart it.\n');
    expect((await cli('alarms', 'show', 'A1', '-o', 'name')).out).toBe('A1\n');
  });

  it('prints an operation with its error and a table of steps', async () => {
    const operation = {
      title: 'Add node-2',
      state: 'failed',
      subject: null,
      actor: { userName: 'ada' },
      error: { message: 'No route to host.', hint: null },
      steps: [{ name: 'test', title: 'Test the host', state: 'failed', detail: 'timeout' }],
      log: [],
    };
    answers = [{ status: 200, body: operation }];
    const { out } = await cli('operations', 'show', 'O1');
    expect(out).toMatch(/^error +No route to host\.$/m);
    expect(out).toContain('steps:\n  STATE    STEP            DETAIL\n  failed   Test the host   timeout\n');
  });

  it('groups the capabilities of a director by availability', async () => {
    const schedulers = [
      { name: 'rr', available: true },
      { name: 'wrr', available: true },
      { name: 'mh', available: false },
    ];
    const director = { name: 'director-1', schedulers, tunnelTypes: [], persistenceEngines: [], kernelSettings: [] };
    answers = [{ status: 200, body: { directors: [director] } }];
    expect((await cli('capabilities')).out).toMatch(/AVAILABLE.*MISSING\n +director-1 +rr, wrr +mh\n/);
  });

  it('shows help without an error', async () => {
    const { status, out } = await cli('--help');
    expect(status).toBe(0);
    expect(out).toContain('Exit status:');
  });

  it('prompts for the second-factor code if one is required, or reads it from the next line', async () => {
    const needed = { status: 401, body: { detail: 'A code is needed.', code: 'second-factor-required' } };
    const opened = {
      status: 201,
      body: { token: 't', expiresAt: '', user: { name: 'ada' }, mustChangePassword: false },
    };
    answers = [needed, opened];
    expect((await cli('login', '-u', 'ada')).status).toBe(0);
    const password = 'a long password';
    expect(requests.map(({ body }) => body)).toEqual([
      { username: 'ada', password },
      { username: 'ada', password, code: password },
    ]);
    answers = [opened];
    expect((await cli('login', '-u', 'ada', '--code', '287082')).status).toBe(0);
    expect(requests[2]?.body).toEqual({ username: 'ada', password, code: '287082' });
    expect(requests[2]?.headers['user-agent']).toMatch(/^directorate-cli\//);
  });

  it('prints a single validation error once, with the name of the option', async () => {
    const errors = [{ pointer: '/spec/prefixLength', message: 'must be a whole number, not text' }];
    answers = [{ status: 400, body: { detail: '/spec/prefixLength must be a whole number, not text.', errors } }];
    const { err } = await cli('addresses', 'add', '192.0.2.80');
    expect(err).toBe('--prefix-length must be a whole number, not text.\n');
  });

  it('applies nothing when there are no documents, even with --prune', async () => {
    const file = join(dir, 'empty.yaml');
    writeFileSync(file, '# the generator failed\n---\n');
    const { status, err } = await cli('apply', '-f', file, '--prune', '--yes');
    expect({ status, err, requests }).toEqual({
      status: 2,
      err: `No documents in ${file}: nothing was changed.\n`,
      requests: [],
    });
  });
});
