import { once } from 'node:events';
import { connect } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BackgroundProcesses } from '#libs/host';
import { createSelfSigned } from '#libs/pki';
import { createDaemonHome } from '../daemons/daemon.js';
import { selectWarnings } from '../machine-state/changed-concerns.js';
import { documentOf } from '../testing/machine-rig.js';
import { canServe, WebRig } from '../testing/web-rig.js';
import { TOOL_PROGRAMS } from './tool-programs.js';
import { ToolServer } from './tool-server.js';
import { WebToolsPart } from './web-tools.part.js';

const DOMAIN = 'db.hosting.example';

describe.runIf(canServe)('a web tool on an app server', { timeout: 180_000 }, () => {
  let rig: WebRig;

  const createOptions = () => ({
    processes: new BackgroundProcesses(),
    clock: rig.clock,
    random: Math.random,
    bootId: 'boot',
    onChange: () => undefined,
    port: rig.port,
    places: rig.places,
    databaseSockets: `${rig.root}/db`,
  });

  function createServer(program = TOOL_PROGRAMS.adminer): ToolServer {
    const options = createOptions();
    return new ToolServer('adminer', program, createDaemonHome(rig.root, options), options);
  }

  beforeAll(async () => {
    rig = await WebRig.create();
  });
  afterAll(() => rig.close());

  it('gets its requests, its ACME challenges and its certificate, although a site has a matching wildcard', async () => {
    const site = {
      ...(await rig.createSite('wild', 58_731, { 'index.html': 'site' })),
      php: false,
      domains: ['*.hosting.example'],
    };
    const tls = await createSelfSigned({ commonName: DOMAIN, now: new Date(), days: 1 });
    const sections = {
      sites: { served: [site] },
      challenges: { acmeThumbprint: 'thumbprint', domains: [DOMAIN] },
      webTools: { adminer: { domains: [DOMAIN], key: 'a key', tls } },
    };
    expect((await rig.part.reconcile(documentOf(1, { sections }))).failures).toEqual([]);
    const get = (host: string, path = '/') => rig.get(site, path, 'GET', { host });
    await expect.poll(() => get('other.hosting.example'), { timeout: 60_000 }).toMatchObject({ body: 'site' });
    expect((await get(DOMAIN)).status).toBe(301);
    const token = 't'.repeat(30);
    expect((await get(DOMAIN, `/.well-known/acme-challenge/${token}`)).body).toBe(`${token}.thumbprint`);
    const socket = connect({ host: '127.0.0.1', port: rig.httpsPort, servername: DOMAIN, rejectUnauthorized: false });
    await once(socket, 'secureConnect');
    expect(socket.getPeerCertificate().subject.CN).toBe(DOMAIN);
    socket.destroy();
  });

  it('does not start without its package, without a sandbox, or with the ID of another user', async () => {
    const absent = { ...TOOL_PROGRAMS.adminer, packages: { [`${rig.root}/absent`]: 'adminer' } };
    await expect(createServer(absent).prepare({})).rejects.toThrow('not installed: adminer');
    rig.port.sandboxObstacle = 'bubblewrap is too old';
    await expect(createServer().prepare({})).rejects.toThrow('runs only in a sandbox');
    rig.port.sandboxObstacle = undefined;
    await rig.port.addUser({ name: 'backup-admin', uid: 29_998 });
    await expect(createServer().prepare({})).rejects.toThrow('Give backup-admin another ID');
  });

  it('warns the change that turns on a tool that cannot run, and no later change', async () => {
    const endpoints = { addresses: ['192.0.2.1'], redisPort: 7379, apiPort: 7443, sequence: 1 };
    const member = { clusterId: 'cluster', caPem: '', endpoints };
    const part = new WebToolsPart({ ...createOptions(), state: `${rig.root}/tools`, member: () => member });
    const webTools = { adminer: { domains: [DOMAIN], key: 'a key', tls: null } };
    const turnedOn = documentOf(2, { sections: { webTools } });
    const unrelated = documentOf(3, { sections: { webTools, sites: { served: [] } } });
    rig.port.sandboxObstacle = 'bubblewrap is too old';

    const { failures, warnings = [] } = await part.reconcile(turnedOn);

    expect(failures).toEqual([]);
    expect(selectWarnings(warnings, documentOf(1), turnedOn)).toMatchObject([
      { message: 'Adminer runs only in a sandbox, and bubblewrap is too old' },
    ]);
    expect(selectWarnings(warnings, turnedOn, unrelated)).toEqual([]);
  });
});
