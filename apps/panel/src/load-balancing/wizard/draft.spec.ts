import { describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client/browser';
import { NO_CHECK } from '../checks/checks.js';
import type { Policy } from '../inheritance.js';
import {
  EMPTY_DRAFT,
  templateBody,
  findMissingInput,
  serviceBody,
  withPolicy,
  withProtocol,
  withTemplate,
  type ServiceDraft,
} from './draft.js';
import { listCandidates } from './candidates.js';
import { asCommands, asCurl, asIpvsadm, shellQuote, requestOf } from './equivalents.js';

const server = {
  nodeId: 'N1',
  name: 'web-1',
  isEnabled: true,
  weight: '2',
  method: 'direct-routing',
  port: '',
} as const;
const shop: ServiceDraft = {
  ...EMPTY_DRAFT,
  name: 'shop',
  port: '80',
  address: '192.0.2.80',
  isNewAddress: true,
  scheduler: 'wlc',
  persistence: 300,
  check: { ...NO_CHECK, kind: 'http', fields: { target: '/up' } },
  servers: [server, { ...server, nodeId: null, name: '10.0.0.9', weight: '1' }, { ...server, isEnabled: false }],
};

describe('withTemplate', () => {
  const template: Schemas['ServiceTemplateView'] = {
    name: 'https',
    title: 'HTTPS',
    description: '',
    services: [],
    asks: [],
    spec: { protocol: 'tcp', port: 443, persistence: { timeoutSeconds: 300 }, health: { checks: [{ kind: 'https' }] } },
  };
  it('fills in the values of the template, and keeps a name that the user entered', () => {
    expect(withTemplate(EMPTY_DRAFT, template)).toMatchObject({
      name: 'https',
      port: '443',
      persistence: 300,
      check: { kind: 'https' },
    });
    expect(withTemplate(shop, template).name).toBe('shop');
  });

  it('proposes an unused name, and replaces it when the template changes', () => {
    const first = withTemplate(EMPTY_DRAFT, template, ['https', 'https-2']);
    expect(first.name).toBe('https-3');
    expect(withTemplate(first, { ...template, name: 'smtp' }, ['https']).name).toBe('smtp');
  });
});

describe('the default check for an unknown port', () => {
  const checksOf = (draft: ServiceDraft): unknown[] =>
    serviceBody({ ...draft, isCheckChosen: true }, true).spec.health?.checks ?? [];

  it('is a TCP connection check, even if the user changes nothing', () => {
    expect(checksOf({ ...EMPTY_DRAFT, name: 'a', port: '7000', address: '192.0.2.80' })).toMatchObject([
      { kind: 'tcp' },
    ]);
  });

  it('is used only while the protocol is TCP, whereas a check that the user chose stays', () => {
    const udp = withProtocol(EMPTY_DRAFT, 'udp');
    expect(checksOf(udp)).toEqual([]);
    expect(checksOf(withProtocol(udp, 'tcp'))).toMatchObject([{ kind: 'tcp' }]);
    expect(withProtocol(shop, 'udp').check).toEqual(shop.check);
  });
});

describe('serviceBody', () => {
  it('contains all settings, and only the selected servers', () => {
    expect(serviceBody(shop, false)).toMatchObject({
      name: 'shop',
      createAddress: true,
      spec: {
        protocol: 'tcp',
        address: '192.0.2.80',
        port: 80,
        scheduler: 'wlc',
        enabled: false,
        persistence: { timeoutSeconds: 300 },
        health: { checks: [{ kind: 'http', target: '/up' }] },
      },
      realServers: [{ spec: { nodeId: 'N1', weight: 2 } }, { spec: { address: '10.0.0.9', weight: 1 } }],
    });
  });

  it('gives a server its own port only with masquerading', () => {
    const portOf = (method: 'masquerading' | 'direct-routing'): unknown =>
      serviceBody({ ...shop, servers: [{ ...server, method, port: '8080' }] }, true).realServers?.[0]?.spec.port;
    expect(portOf('masquerading')).toBe(8080);
    expect(portOf('direct-routing')).toBeUndefined();
    const natted = { ...shop, servers: [{ ...server, method: 'masquerading', port: '8080' }] } as const;
    expect(asCommands(natted, true)).toMatch(/--method masquerading --weight 2 --port 8080$/);
  });

  it('describes a firewall mark service without an address', () => {
    const { spec, createAddress } = serviceBody({ ...shop, template: 'firewall-mark', mark: '7' }, true);
    expect(spec).toMatchObject({ kind: 'firewall-mark', mark: 7, family: 'ipv4' });
    expect(spec).not.toHaveProperty('address');
    expect(createAddress).toBeUndefined();
  });
});

describe('a setting that the user has not touched', () => {
  const untouched = { ...EMPTY_DRAFT, name: 'a', port: '7000', address: '192.0.2.80' };
  const policyWith = (spec: object) =>
    ({ spec: { scheduler: 'wlc', persistence: null, health: null, ...spec } }) as Policy;
  const specOf = (draft: ServiceDraft, policy: Policy, isPaired = false) =>
    serviceBody(withPolicy(draft, policy, isPaired), true).spec;

  it('is left to the policy', () => {
    const endpoint = { protocol: 'tcp', address: '192.0.2.80', port: 7000 };
    expect(specOf(untouched, policyWith({}))).toEqual(endpoint);
    expect(specOf(untouched, policyWith({}), true)).toEqual(endpoint);
    expect(specOf({ ...untouched, policy: 'sticky' }, policyWith({}))).toEqual({ ...endpoint, policy: 'sticky' });
    expect(asCommands({ ...untouched, policy: 'sticky' }, true)).toMatch(/:7000 --policy sticky$/);
  });

  it("gives a new server the policy's forwarding method", () => {
    const draft = withPolicy(untouched, policyWith({ forwardingMethod: 'masquerading' }), false);
    const node = { id: 'N9', name: 'web-9', spec: { roles: ['app-server'] } } as Parameters<
      typeof listCandidates
    >[0][0];
    expect(listCandidates([node], draft)).toMatchObject([{ server: { method: 'masquerading' } }]);
  });

  it("is the template's check only if the policy has none", () => {
    const fromTemplate = { ...untouched, check: shop.check };
    const checking = policyWith({ health: { checks: [{ kind: 'tcp' }] } });
    expect(specOf(fromTemplate, policyWith({})).health).toMatchObject({ checks: [{ kind: 'http' }] });
    expect(specOf(fromTemplate, checking)).not.toHaveProperty('health');
    expect(specOf({ ...fromTemplate, isCheckChosen: true }, checking)).toHaveProperty('health');
  });
});

describe('templateBody', () => {
  it('names both ends of a range', () => {
    const body = templateBody({ ...shop, template: 'port-range', port: '8000', toPort: '8003' }, true);
    expect(body).toMatchObject({ template: 'port-range', fromPort: 8000, toPort: 8003, protocol: 'tcp' });
    expect(requestOf({ ...shop, template: 'dns' }, true).path).toContain('from-template');
  });
});

describe('findMissingInput', () => {
  it.each([
    ['name', EMPTY_DRAFT],
    ['port', { ...shop, port: '80x' }],
    ['port', { ...shop, port: '70000' }],
    ['port', { ...shop, template: 'port-range', toPort: '' }],
    ['ports', { ...shop, template: 'web', ports: '80, x' }],
    ['mark', { ...shop, template: 'firewall-mark', mark: '0' }],
    ['address', { ...shop, address: ' ' }],
    ['check', { ...shop, check: { ...shop.check, rise: '' } }],
    ['weight', { ...shop, servers: [{ ...server, weight: '' }] }],
    ['serverPort', { ...shop, servers: [{ ...server, port: '99999' }] }],
    [null, shop],
    [null, { ...shop, servers: [{ ...server, isEnabled: false, weight: '' }] }],
  ] as const)('says %s', (missing, draft) => {
    expect(findMissingInput(draft)).toBe(missing);
  });
});

describe('the equivalent commands', () => {
  it('quote characters that are special to the shell', () => {
    expect(shellQuote('a-b:1')).toBe('a-b:1');
    expect(shellQuote("it's")).toBe(`'it'\\''s'`);
  });

  it('include the CLI commands, one per line', () => {
    const lines = asCommands(shop, true)?.split('\n') ?? [];
    expect(lines[0]).toMatch(
      /^directorate virtual-services add shop tcp\/192\.0\.2\.80:80 --scheduler wlc --persistence 300 /,
    );
    expect(lines[1]).toBe('directorate real-servers add shop --node web-1 --method direct-routing --weight 2');
    expect(lines[2]).toContain('--address 10.0.0.9');
    expect(asCommands({ ...shop, address: '2001:db8::1' }, true)).toContain('tcp/[2001:db8::1]:80');
    expect(asCommands({ ...shop, template: 'dns' }, true)).toBeNull();
  });

  it('include a curl request and the ipvsadm commands', () => {
    expect(asCurl(shop, true, 'https://m.example')).toContain('-X POST https://m.example/api/v1/virtual-services');
    const step = (command: string) => ({ command, reason: '' });
    const plan = [{ machineId: 'D', name: 'd', steps: [step('ipvsadm -A -t 1.2.3.4:80'), step('carry 1.2.3.4')] }];
    expect(asIpvsadm(plan)).toBe('ipvsadm -A -t 1.2.3.4:80');
  });
});
