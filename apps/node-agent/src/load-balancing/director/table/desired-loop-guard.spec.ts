import { ulid } from 'ulid';
import { describe, expect, it } from 'vitest';
import { directorSettings, type DirectorVirtualService } from '#libs/contracts';
import { documentOf, realServer, web } from '../../../testing/machine-rig.js';
import { desiredLoopGuard } from './desired-loop-guard.js';

const [OWN, OTHER] = ['10.0.0.2', '10.0.0.3'];
const serviceAt = (port: number, server: string): DirectorVirtualService => ({
  ...web,
  id: ulid(),
  key: { kind: 'address', protocol: 'tcp', address: '10.0.0.100', port },
  realServers: [realServer(server)],
});

function listServedPorts(...virtualServices: DirectorVirtualService[]): string[] | undefined {
  const director = { virtualServices, adopted: [], settings: directorSettings.parse({}) };
  const guard = desiredLoopGuard(documentOf(1, { director, servingDirectors: { own: [OWN], others: [OTHER] } }));
  return guard?.served.ports.map(({ from, to }) => `${from}-${to}`);
}

describe(desiredLoopGuard.name, () => {
  it('leaves the port of another service out of a service for all ports', () => {
    expect(listServedPorts(serviceAt(0, OWN), serviceAt(22, OTHER))).toEqual(['1-21', '23-65535']);
  });

  it('includes the data ports of FTP', () => {
    expect(listServedPorts(serviceAt(21, OWN), serviceAt(8080, OTHER))).toEqual([
      '21-21',
      '20-20',
      '1024-8079',
      '8081-65535',
    ]);
  });
});
