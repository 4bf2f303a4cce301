import { unwrap, type Schemas } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { listAll } from '../../lookup.js';
import type { Session } from '../../session.js';
import { serviceOf } from './find-service.js';

type RealServer = Schemas['RealServerView'];

export interface FoundServer {
  readonly path: { readonly id: string; readonly serverId: string };
  readonly etag: string;
}

/** Finds a real server by id, address, address and port, or node name. Fails if several servers match. */
export async function serverOf(session: Session, service: string, server: string): Promise<FoundServer> {
  const { body } = await serviceOf(session, service);
  const named = body.realServers.filter(({ id, name, spec }) =>
    [id, name, spec.address, endpointOf(spec)].includes(server),
  );
  const found = named.length > 0 ? named : await serversOfNode(session, body.realServers, server);
  const [one] = found;
  if (one === undefined) {
    const names = body.realServers.map(({ name }) => name).join(', ');
    const hint = names === '' ? 'The service has no real servers yet.' : `Its real servers are ${names}.`;
    throw new DomainError('not-found', `${body.name} has no real server ${server}.`, { hint });
  }
  if (found.length > 1) {
    throw new DomainError('conflict', `${server} matches ${found.length} real servers of ${body.name}.`, {
      hint: `Specify one of ${found.map(({ spec }) => endpointOf(spec)).join(', ')}.`,
    });
  }
  const path = { id: body.id, serverId: one.id };
  const answer = await session.api.GET('/api/v1/virtual-services/{id}/real-servers/{serverId}', { params: { path } });
  return { path, etag: unwrap(answer).etag };
}

async function serversOfNode(session: Session, servers: readonly RealServer[], node: string): Promise<RealServer[]> {
  const { items } = await listAll((query) => session.api.GET('/api/v1/nodes', { params: { query } }), { search: node });
  const nodeId = items.find(({ name }) => name === node)?.id;
  return nodeId === undefined ? [] : servers.filter(({ spec }) => spec.nodeId === nodeId);
}

export function endpointOf({ address, port }: RealServer['spec']): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}
